# golangci-lint v2. Run it with .ci/lint, which reports only on new code.
version: "2"

run:
  relative-path-mode: wd
  allow-serial-runners: true

linters:
  default: none
  # go vet and staticcheck run separately, on all code. The settings for staticcheck below apply where .ci/lint enables it.
  enable:
    - errcheck
    - ineffassign
    - lll
    - revive
    - unconvert
    - usetesting
  settings:
    lll:
      line-length: 120
      tab-width: 1
    staticcheck:
      # QF: suggestions for an editor, not mistakes. ST1000, ST1003, ST1016, ST1020
      # to ST1022: off in staticcheck itself, and revive says the same of comments.
      checks: ["all", "-QF*", "-ST1000", "-ST1003", "-ST1016", "-ST1020", "-ST1021", "-ST1022"]
  exclusions:
    rules:
      # old and new are the states before and after a step, as x and x' in TLA+.
      - linters: [revive]
        text: redefinition of the built-in function new
      # simnet's hide does something only with the build tags that mcheck sim sets.
      - linters: [staticcheck]
        path: simnet/
        text: "SA4017: hide "

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
