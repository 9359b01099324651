title: A duplicate key turns authentication off
doc: |
  Helm silently uses the last of two equal keys. If that one turns authentication off, the
  release has no password, although the file seems to set one. Helm itself accepts the file.
bad:
  - |
    auth:
      existingSecret: my-password
    auth: # <- here
      enabled: false
good:
  - |
    auth:
      enabled: false
