package settings

import "cmp"

// The kinds of stores that keep backups.
const (
	S3    = "s3"
	GCS   = "gcs" // Google Cloud Storage
	Azure = "azure"
)

// Store configures the bucket for backups.
type Store struct {
	Kind                             string
	Endpoint, Region, Bucket, Folder string
	Keep                             int
	Encrypt, Verify                  bool
	ArchiveHours                     int
	SecretDir                        string
}

func (r *reader) store(s Settings) Store {
	b := Store{
		Kind:         r.oneOf("BACKUP_STORE", S3, S3, GCS, Azure),
		Bucket:       r.text("BACKUP_BUCKET", ""),
		Region:       r.text("BACKUP_REGION", "us-east-1"),
		Folder:       r.text("BACKUP_FOLDER", cmp.Or(s.ClusterID, s.PodName)),
		Keep:         r.number("BACKUP_KEEP", 7, 0, 100000),
		Encrypt:      r.boolean("BACKUP_ENCRYPT"),
		Verify:       r.boolean("BACKUP_VERIFY"),
		ArchiveHours: r.number("BACKUP_ARCHIVE_HOURS", 24, 1, 168),
		SecretDir:    r.text("BACKUP_SECRET_DIR", ""),
	}
	b.Endpoint = r.text("BACKUP_ENDPOINT", map[string]string{
		S3: "https://s3." + b.Region + ".amazonaws.com", GCS: "https://storage.googleapis.com",
	}[b.Kind])
	if b.Bucket == "" && (s.Role == Backup || s.Data.RestoreFrom != "") {
		r.fail("BACKUP_BUCKET", "is required for a backup")
	}
	return b
}
