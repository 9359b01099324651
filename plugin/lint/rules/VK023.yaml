title: A suppression that does not work
doc: |
  The comment `# valkey-lint: ignore=VK012 because …` suppresses the warnings of a rule:

  - At the end of a line, it applies to that line.
  - On a line of its own, it applies to the next line that is not a comment.
  - If a multi-line text starts on that line, it applies to the whole text.

  Separate several rules with commas. `ignore-file=` applies to the whole file, wherever it
  is.

  The comment needs a reason after `because`, ids of existing rules, and a warning to
  suppress. The linter does not check the last when files are merged or flags change values,
  because the warning may come from the other file. Errors cannot be suppressed: Helm
  refuses such values anyway.
bad:
  - |
    replica:
      podLabels:
        release: 1.10 # valkey-lint: ignore=VK015 # <- here
  - |
    # valkey-lint: ignore=VK015 because it was needed once # <- here
    replica:
      replicaCount: 3
  - |
    # valkey-lint: ignore-file=VK999 because I say so # <- here
    replica:
      replicaCount: 3
  - |
    master:
      # valkey-lint: ignore=VK101 because I know better # <- here
      replicaCount: 2
good:
  - |
    # valkey-lint: ignore=VK138 because the application sets maxmemory
    commonConfiguration: |
      maxmemory-policy allkeys-lru
  - |
    replica:
      podLabels:
        # valkey-lint: ignore=VK015 because the selector says 1.1
        release: 1.10
  - |
    # valkey-lint: ignore-file=VK015,VK016 because the old file has these values
    commonLabels:
      release: 1.10
    replica:
      terminationGracePeriodSeconds: 0100
