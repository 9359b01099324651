package bucket

import (
	"context"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"
	"time"
)

const nameLayout = "2006-01-02T150405Z"

// began returns the start time from the name of a backup, or zero for any other name.
func began(name string) time.Time {
	t, _ := time.Parse(nameLayout, name)
	return t
}

// newName returns the name of a backup that starts now. Names are in the order of the backups, also after the clock went
// back: otherwise the new backup would be deleted as the oldest. Sizes are those of all objects in the release's folder.
func newName(sizes map[string]int64, now time.Time) string {
	now = now.UTC().Truncate(time.Second)
	for file := range sizes {
		if last := began(path.Dir(file)); !last.Before(now) {
			now = last.Add(time.Second)
		}
	}
	return now.Format(nameLayout)
}

// names returns the names of all backups with a manifest, the newest first.
func names(sizes map[string]int64) (names []string) {
	for file := range sizes {
		if name, ok := strings.CutSuffix(file, "/"+manifestFile); ok && !began(name).IsZero() {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	slices.Reverse(names)
	return names
}

// outdated returns the backups that are older than the newest ones to keep. Those that lack data don't count as kept:
// they must not replace good ones. Names are all backups, the newest first. With keep 0, none is outdated.
func outdated(names []string, keep int, complete func(name string) bool) []string {
	if keep == 0 {
		return nil
	}
	for i, name := range names {
		if complete(name) {
			keep--
		}
		if keep == 0 {
			return names[i+1:]
		}
	}
	return nil
}

// unfinishedFor is the longest time for a backup. Older unfinished backups are leftovers.
const unfinishedFor = 24 * time.Hour

// leftover reports whether a failed job left the objects of a backup behind that has no manifest.
func leftover(name string, now time.Time) bool {
	t := began(name)
	return !t.IsZero() && now.Sub(t) > unfinishedFor
}

// superfluous returns the objects to delete: those of old backups, and leftovers of failed ones. Manifests come first, so
// that an interrupted deletion leaves no incomplete backup that looks complete.
func superfluous(sizes map[string]int64, old []string, now time.Time) (files []string) {
	all := names(sizes)
	for _, file := range slices.Sorted(maps.Keys(sizes)) {
		name := path.Dir(file)
		if slices.Contains(old, name) || !slices.Contains(all, name) && leftover(name, now) {
			files = append(files, file)
		}
	}
	slices.SortStableFunc(files, func(a, b string) int { return rank(a) - rank(b) })
	return files
}

func rank(file string) int {
	if path.Base(file) == manifestFile {
		return 0
	}
	return 1
}

// tidy deletes old backups and leftovers. Its errors also name the backups that it found incomplete.
func (s Store) tidy(ctx context.Context, keep int, now time.Time) error {
	sizes, err := s.sizes(ctx)
	if err != nil {
		return err
	}
	var incomplete []error
	old := outdated(names(sizes), keep, func(name string) bool {
		m, err := s.Find(ctx, name)
		if err == nil {
			err = m.good(sizes)
		}
		if err != nil {
			incomplete = append(incomplete, err)
		}
		return err == nil
	})
	for _, file := range superfluous(sizes, old, now) {
		if err := s.Bucket.Delete(ctx, s.Folder+"/"+file); err != nil {
			return err
		}
	}
	uploads, err := s.Bucket.Unfinished(ctx, s.Folder+"/")
	for _, u := range uploads {
		if err == nil && leftover(path.Base(path.Dir(u.Key)), now) {
			err = s.Bucket.Abort(ctx, u)
		}
	}
	return errors.Join(append(incomplete, err)...)
}
