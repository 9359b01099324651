package peer

import (
	"errors"
	"io/fs"
	"path/filepath"
)

// Growth says how far a release is on its way from one master to shards. Until it arrives, its old pods and the pods of the
// first shard elect one master together.
type Growth uint8

// The chart writes a file beside the list of peers. It names the pods of the other architecture.
const (
	NotGrowing Growth = iota // there is no such file
	Prepared                 // both architectures have pods
	Switched                 // the file is empty: the old pods are removed
)

const growthFile = "growth"

// ReadGrowth returns the state of the release, and the host names of the pods of the other architecture.
func ReadGrowth(peersFile string) (Growth, []string, error) {
	if peersFile == "" {
		return NotGrowing, nil, nil
	}
	switch hosts, err := readHosts(filepath.Join(filepath.Dir(peersFile), growthFile)); {
	case errors.Is(err, fs.ErrNotExist):
		return NotGrowing, nil, nil
	case len(hosts) == 0:
		return Switched, nil, err
	default:
		return Prepared, hosts, nil
	}
}
