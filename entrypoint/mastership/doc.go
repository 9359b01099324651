// Package mastership decides which pod is master. It is a state machine: events and the
// time go in, effects come out. The agent drives it in production, the simulation in tests.
//
//  1. The master keeps a list of members: the pods that vote, and those that hold data.
//  2. It sends heartbeats. An answer is a promise to vote for no other pod for LeaseTime.
//     While a majority of the voters has promised, the master holds the lease. Only then does
//     a write endpoint relay replies.
//  3. A pod without a master detaches its server, so that its position can't change, and sends
//     a pre-vote to all others.
//  4. The pod with the most recent data becomes a candidate in a new term. It needs the votes of
//     a majority, and enough of the voters must have lost nothing.
//  5. In a planned handover the master pauses writes until the successor has all earlier ones.
//     Then follows an election that only the successor can win.
//  6. If no pod holds data, a release may begin with a backup. The elected master loads it before its
//     server is promoted, so no two pods ever load it.
//
// SAFETY.md says what this guarantees, and why each rule is needed. Read it before you change one.
//
// Terms, pre-vote and leader lease are Raft's; the list without a log is MongoDB's.
package mastership
