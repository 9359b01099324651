package describe

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSchema(t *testing.T) {
	source := `{
  "$comment": "by hand",
  "properties": {
    "image": {"$ref": "#/definitions/image"},
    "...": ["shared"],
    "master": {"properties": {"...": ["shared"], "mode": {"enum": ["a", "b"]}}}
  },
  "definitions": {
    "image": {"properties": {"tag": {"type": "string", "pattern": "^[^<>&]*$"}, "port": {"$ref": "#/definitions/port"}}},
    "map": {"type": ["object", "array"], "items": {"type": "string"}},
    "shared": {"properties": {"labels": {"$ref": "#/definitions/map"}, "pdb": {"properties": {"create": {"type": "boolean"}}}}},
    "port": {"type": "integer", "maximum": 65535}
  }
}`
	values := `image:
  # -- The tag,
  # on two lines
  tag: ""
  # An aside.
  # -- (int) The port
  port: ""
# -- Labels
labels: {}
pdb:
  # -- Create one
  create: true
master:
  # -- Mode
  mode: a
`
	got, err := Schema([]byte(source), []byte(values))
	require.NoError(t, err)
	require.Equal(t, `{
  "$comment": "Code generated from schema/values.schema.json and values.yaml by `+"`make generate`"+`. DO NOT EDIT.",
  "properties": {
    "image": {
      "properties": {
        "tag": {
          "description": "The tag, on two lines",
          "type": [
            "string",
            "null"
          ],
          "pattern": "^[^<>&]*$"
        },
        "port": {
          "description": "The port",
          "$ref": "#/definitions/port"
        }
      }
    },
    "labels": {
      "description": "Labels",
      "$ref": "#/definitions/map"
    },
    "pdb": {
      "properties": {
        "create": {
          "description": "Create one",
          "type": [
            "boolean",
            "null"
          ]
        }
      }
    },
    "master": {
      "properties": {
        "labels": {
          "$ref": "#/properties/labels"
        },
        "pdb": {
          "$ref": "#/properties/pdb"
        },
        "mode": {
          "description": "Mode",
          "enum": [
            "a",
            "b",
            null
          ]
        }
      }
    }
  },
  "definitions": {
    "map": {
      "type": [
        "object",
        "array",
        "null"
      ],
      "items": {
        "type": "string"
      }
    },
    "port": {
      "type": [
        "integer",
        "null"
      ],
      "maximum": 65535
    }
  }
}
`, string(got))
}

// A role's object may have fewer properties than the same object for all pods.
func TestFewerPropertiesForARole(t *testing.T) {
	source := `{
  "properties": {
    "service": {"properties": {"ports": {"properties": {"a": {}, "b": {}}}, "type": {}}},
    "master": {"properties": {"mode": {}, "service": {"properties": {"ports": {"properties": {"a": {}}}, "type": {}}}}}
  },
  "definitions": {}
}`
	values := "service:\n  # -- Ports\n  ports: {a: 1, b: 2}\n  # -- Type\n  type: x\nmaster:\n  # -- Mode\n  mode: y\n"
	got, err := Schema([]byte(source), []byte(values))
	require.NoError(t, err)
	var schema struct {
		Properties struct {
			Master struct{ Properties map[string]any }
		}
	}
	require.NoError(t, json.Unmarshal(got, &schema))
	require.Equal(t, map[string]any{"properties": map[string]any{
		"ports": map[string]any{"properties": map[string]any{"a": map[string]any{"$ref": "#/properties/service/properties/ports/properties/a"}}},
		"type":  map[string]any{"$ref": "#/properties/service/properties/type"},
	}}, schema.Properties.Master.Properties["service"])
}

func TestSchemaRefuses(t *testing.T) {
	for name, c := range map[string]struct{ source, values, want string }{
		"a value without a schema":  {`{"properties": {}}`, "a: 1", "a is in the values, but not in the schema"},
		"a value without a comment": {`{"properties": {"a": {"properties": {"b": {}}}}}`, "a:\n  b: 1", `a.b: has no comment that begins with "# --"`},
		"a schema without a value":  {`{"properties": {"a": {"properties": {"b": {}}}}}`, "a: {}", `a.b is in the schema, but not in the values`},
		"a key that nothing names":  {`{"properties": {"a": {"properties": {"b": {}, "c": {}, "d": {}}}}}`, "# -- Also takes `c`\na:\n  # -- B\n  b: 1", `a.d is in the schema, but not in the values`},
		"properties of nothing":     {`{"properties": {"...": ["x"]}}`, "a: 1", `"x" is no definition with properties`},
		"a missing definition":      {`{"properties": {"a": {"$ref": "#/definitions/x"}}}`, "a: 1", `a: there is no definition "#/definitions/x"`},
		"a broken schema":           {`{`, "a: 1", "read the schema"},
		"broken values":             {`{}`, "a: [", "read the values"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Schema([]byte(c.source), []byte(c.values))
			require.ErrorContains(t, err, c.want)
		})
	}
}

// TestChartIsUpToDate fails when `make generate` would change the chart's schema.
func TestChartIsUpToDate(t *testing.T) {
	want, err := Schema(read(t, "../values.schema.json"), read(t, "../../charts/valkey/values.yaml"))
	require.NoError(t, err)
	require.Equal(t, string(want), string(read(t, "../../charts/valkey/values.schema.json")), "run `make generate`")
}

func read(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return data
}
