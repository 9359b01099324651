package bucket

import (
	"bufio"
	"compress/flate"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/dump"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/objects"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/seal"
)

// save uploads the snapshot of a shard while it reads it, and then reads it back. Only what the store returns counts.
func (s Store) save(ctx context.Context, m *Manifest, shard int, from io.Reader) error {
	snapshot := &m.Snapshots[shard]
	var written dump.Verifier
	var err error
	snapshot.Stored, err = s.Bucket.Upload(ctx, s.path(m, *snapshot), func(to io.Writer) error {
		if err := s.Pack(to, m.label(*snapshot), io.TeeReader(from, &written)); err != nil {
			return err
		}
		return written.Check()
	})
	if err != nil {
		return err
	}
	snapshot.Size, snapshot.Checksum = written.Size, checksum(&written)
	return s.Load(ctx, *m, *snapshot, io.Discard)
}

func (s Store) path(m *Manifest, snapshot Snapshot) string {
	return path.Join(s.Folder, m.Name, snapshot.File)
}

// label is what encryption binds a snapshot to. Without it, snapshots could be exchanged or left out in the bucket.
func (m *Manifest) label(snapshot Snapshot) string {
	return fmt.Sprintf("%s/%s of %d", m.Name, snapshot.File, len(m.Snapshots))
}

func checksum(w *dump.Verifier) string { return strconv.FormatUint(w.Sum(), 16) }

// Pack compresses data. If there is a passphrase, it encrypts the data and binds it to the label.
func (s Store) Pack(to io.Writer, label string, from io.Reader) error {
	var sealed *seal.Writer
	if s.Passphrase != "" {
		var err error
		if sealed, err = seal.NewWriter(to, s.Passphrase, label); err != nil {
			return err
		}
		to = sealed
	}
	packed, _ := gzip.NewWriterLevel(to, gzip.BestSpeed) // fails only for an invalid level
	if _, err := io.Copy(packed, from); err != nil {
		return err
	}
	if err := packed.Close(); err != nil || sealed == nil {
		return err
	}
	return sealed.Close()
}

// Load downloads and unpacks a snapshot. After an error, the output is incomplete or damaged.
func (s Store) Load(ctx context.Context, m Manifest, snapshot Snapshot, to io.Writer) error {
	body := s.Bucket.Read(ctx, s.path(&m, snapshot))
	defer body.Close()
	var verifier dump.Verifier
	err := s.Unpack(io.MultiWriter(to, &verifier), body, m.label(snapshot))
	if err == nil {
		err = verifier.Check()
	}
	if err == nil && (verifier.Size != snapshot.Size || checksum(&verifier) != snapshot.Checksum) {
		err = errors.New("the snapshot is not the one that its manifest names")
	}
	if err != nil {
		return fmt.Errorf("read backup %s: %w", m.Name, err)
	}
	return nil
}

// Unpack reverses Pack.
func (s Store) Unpack(to io.Writer, body io.Reader, label string) error {
	from, err := s.decrypt(bufio.NewReader(body), label)
	if err != nil {
		return err
	}
	packed, err := gzip.NewReader(from)
	if err != nil {
		return damaged(err)
	}
	_, err = io.Copy(to, packed)
	return damaged(err)
}

func (s Store) decrypt(from *bufio.Reader, label string) (io.Reader, error) {
	encrypted, err := seal.Encrypted(from)
	switch {
	case err != nil:
		return nil, err
	case encrypted && s.Passphrase == "":
		return nil, errors.New("it is encrypted, and the Secret has no " + PassphraseKey)
	case !encrypted && s.Passphrase != "":
		return nil, errors.New("it is not encrypted, though the Secret has a " + PassphraseKey +
			": somebody may have replaced it. If it is older than the passphrase, remove that key from the Secret until the restore is done")
	case !encrypted:
		return from, nil
	}
	return seal.NewReader(from, s.Passphrase, label)
}

// damaged explains an error that means damaged data, rather than a full disk or a broken connection.
func damaged(err error) error {
	var store *objects.Failure
	if errors.As(err, &store) {
		return err
	}
	var corrupt flate.CorruptInputError
	if errors.Is(err, gzip.ErrHeader) || errors.Is(err, gzip.ErrChecksum) || errors.Is(err, io.ErrUnexpectedEOF) || errors.As(err, &corrupt) {
		return fmt.Errorf("the file is damaged: %w", err)
	}
	return err
}
