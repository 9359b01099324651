package migrate

// Kind says what became of a value.
type Kind int

// The kinds of notes, the most important first.
const (
	Lost     Kind = iota // protected data, availability or access, and does so no more
	ToDo                 // the user has to act
	Unknown              // a key that the other chart does not know
	Absent               // in effect there, no counterpart here
	Differs              // carried over, and means something else
	Added                // a default of the other chart that is written out
	Needless             // nothing to do: off, empty, or so by itself
)

// Note is what there is to say about one value.
type Note struct {
	Kind Kind
	Path string // in the source; of an added value, in the result
	Line int    // in the source; 0: none
	Text string
}

// Losses counts what is not protected any more.
func Losses(results []Result) int {
	n := 0
	for _, r := range results {
		for _, note := range r.Notes {
			if note.Kind == Lost {
				n++
			}
		}
	}
	return n
}
