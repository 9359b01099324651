package bucket

import (
	"context"
	"errors"
	"fmt"
	"strings"
)

// ErrForeign marks the error for a folder that another release writes to.
var ErrForeign = errors.New("the folder belongs to another release")

// Claim marks the folder as that of a release, given as namespace/name. Two releases in one folder would delete each other's
// backups, and restore each other's data.
func (s Store) Claim(ctx context.Context, release string) error {
	prefix := s.Folder + "/owner-"
	own := prefix + strings.ReplaceAll(release, "/", "_")
	owners, err := s.Bucket.List(ctx, prefix)
	if err != nil {
		return err
	}
	for owner := range owners {
		if owner != own {
			return fmt.Errorf("%w: give this one another prefix. If the other one is gone, delete %s in bucket %s", ErrForeign, owner, s.Bucket.Name)
		}
	}
	if len(owners) > 0 {
		return nil
	}
	return s.Bucket.Put(ctx, own, []byte(release+"\n"))
}
