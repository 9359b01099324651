package bucket

import (
	"context"
	"time"
)

// Listed is a backup in a store.
type Listed struct {
	Manifest
	Problem error // why it can't be restored
}

// List returns all backups, the newest first.
func (s Store) List(ctx context.Context) ([]Listed, error) {
	sizes, err := s.sizes(ctx)
	if err != nil {
		return nil, err
	}
	var all []Listed
	for _, name := range names(sizes) {
		m, err := s.manifest(ctx, name)
		if err == nil {
			err = m.good(sizes)
		}
		m.Name = name
		all = append(all, Listed{m, err})
	}
	return all, nil
}

// Began returns when the backup started. It has all data from before.
func (l Listed) Began() time.Time { return began(l.Name) }
