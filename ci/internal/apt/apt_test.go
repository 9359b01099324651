package apt

import "testing"

func TestMirror(t *testing.T) {
	const (
		debian = "VERSION_CODENAME=bookworm\nID=debian\n"
		own    = "http://mirror.example/debian/"
	)
	for name, c := range map[string]struct{ system, configured, want string }{
		"after a vendor":  {debian, "bookworm main https://vendor.example/\nbookworm main " + own + "\nbookworm-updates main " + own + "\n", own},
		"without updates": {debian, "bookworm-security main http://security.example/\nbookworm main " + own + "\n", own},
		"no sources":      {debian, "", defaultMirror},
		"Ubuntu":          {"VERSION_CODENAME=noble\nID=ubuntu\nID_LIKE=debian\n", "noble-updates main http://ubuntu.example/\n", defaultMirror},
	} {
		if got := mirror(c.system, c.configured); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
