package migrate

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

// Size is how much data a server has.
type Size struct {
	Keys   map[int]int64 `json:"keys,omitempty"` // by database
	Memory int64         `json:"memory"`         // that its keys need
}

// SizeOf reads the size from a server's INFO.
func SizeOf(i info.Info) Size {
	s := Size{Keys: map[int]int64{}, Memory: i.KeysMemory()}
	for name, database := range i.Databases() {
		number, _ := strconv.Atoi(name)
		s.Keys[number], _ = strconv.ParseInt(database["keys"], 10, 64)
	}
	return s
}

// Room is what a shard can hold. The zero value is a release without shards.
type Room struct {
	Databases int
	Memory    int64 // for keys; 0: there is no limit
}

// Misfit returns why data of this size does not fit; "" if it does.
func (s Size) Misfit(r Room) string {
	for _, database := range slices.Sorted(maps.Keys(s.Keys)) {
		if r.Databases > 0 && database >= r.Databases {
			return fmt.Sprintf("it has %d keys in database %d, which the shards don't have: move or delete these keys. From Valkey 9.0 on, the directive cluster-databases adds databases",
				s.Keys[database], database)
		}
	}
	if r.Memory > 0 && s.Memory > r.Memory {
		return fmt.Sprintf("its keys need %d MiB of memory, and a shard has room for %d: raise the limit until the keys are spread, because one shard gets all of them",
			s.Memory>>20, r.Memory>>20)
	}
	return ""
}
