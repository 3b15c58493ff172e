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
    files:
      - LICENSE
      - README.md
      - CHANGELOG.md
      - docs/**.md
      - docs/img/*
      - examples/runs/* # the inputs of the README and the tutorials
      - src: build/third-party.txt
        strip_parent: true
      - src: build/completions/*
        dst: completions
        strip_parent: true

checksum:
  name_template: checksums.txt

changelog:
  disable: true
