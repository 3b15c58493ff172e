# What `make release` builds: an archive for each system, with the manual, completions for shells and the licences.
version: 2
project_name: mcheck

before:
  hooks:
    - .ci/release/extras

builds:
  - main: ./cmd/mcheck
    env: [CGO_ENABLED=0]
    goos: [linux, darwin, windows]
    goarch: [amd64, arm64]
    flags: [-trimpath, -buildvcs=true] # the version comes from git
    ldflags: [-s -w]

archives:
  - name_template: "{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    wrap_in_directory: true
    format_overrides:
      - goos: windows
        formats: [zip]
    # The pages for users, and all that they link to. The pages for contributors link into the source, so they stay out.
    # TestLinksInArchive in internal/dev/house reads this list.
    files:
      - LICENSE
      - README.md
      - CHANGELOG.md
      - docs/README.md
      - docs/api.md
      - docs/case-studies/*
      - docs/guides/*
      - docs/img/*
      - docs/proofs/**.md
      - docs/proofs/img/*
      - docs/reference/**
      - docs/skill/*
      - docs/tutorials/*
      - examples/** # with the inputs of the README and the tutorials
      - models/*/doc.go
      - models/*/*.tla
      - models/*/*.cfg
      - models/*/spaces.txt
      - models/sizes.txt
      - models/afs/entry.go
      - models/raft/*.go
      - models/voting/tlastate.go
      - catalog/README.md
      - history/README.md
      - history/doc.go
      - mcp/mcp.go
      - mpi/doc.go
      - internal/prove/induct/README.md # for docs/proofs/README.md
      - src: build/third-party.txt
        strip_parent: true
      - src: build/completions/*
        dst: completions
        strip_parent: true

checksum:
  name_template: checksums.txt

changelog:
  disable: true
