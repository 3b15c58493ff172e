# docker build -t mcheck .
# docker run --rm -v "$PWD":/work mcheck raft

FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -ldflags="-s -w" -o /mcheck ./cmd/mcheck

FROM debian:trixie-slim
# z3 is for mcheck prove --all-sizes.
RUN apt-get update && apt-get install -y --no-install-recommends z3 && rm -rf /var/lib/apt/lists/*
COPY --from=build /mcheck /mcheck
USER 65532:65532
WORKDIR /work
ENTRYPOINT ["/mcheck"]
