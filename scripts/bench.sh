#!/usr/bin/env bash
# Runs a benchmark together with its baseline. Commands with [options] accept --help.
#   bench.sh figures [options]       the benchmarks of docs/reference/benchmarks.md; --write docs/reference/benchmarks.md updates that page
#   bench.sh scaling [options]       scaling requests over HTTP, against etcd, PostgreSQL and another build; --first-load: cold nodes
#   bench.sh requests                a scaling request through its shard region, against a bare Akka entity
#   bench.sh clocks                  comparing and merging vector clocks with five entries
#   bench.sh faults                  the overhead of fault injection on messages between two nodes
#   bench.sh crdt [options]          the text CRDT on recorded editing sessions, against npm libraries if Node.js is installed
#   bench.sh crdt updates            counters and sets, against Akka.DistributedData
#   bench.sh crdt spread             replication of 10,000 CRDTs and a set of 100,000 elements
#   bench.sh registers [options]     registers on three durable nodes with TLS, against etcd if it is installed
#   bench.sh registers --kill        the gap in writes when a node is killed
#   bench.sh registers --down        throughput with one of three members down
#   bench.sh registers --keys N      memory and disk use while loading N keys
#   bench.sh registers --round-trip MS     latency with a delay between members
#   bench.sh compare OLD [NEW] [options]   registers of two commits; NEW defaults to the working tree. Exit code 4: NEW is slower
#   bench.sh transactions [options]  transactions on 1, 2 and 5 keys, against etcd's Txn
#   bench.sh curves [options]        CPU time per operation by item count, node count and value size; --svg FILE writes a chart
#   bench.sh upkeep [options]        the cost of backup, hand-off, disk replacement and idling with large values
#   bench.sh repair [options]        how fast a register replica catches up under load
#   bench.sh start [options]         start-up CPU time, and cold and warm throughput
#   bench.sh takeover [options]      failover time after SIGKILL, with crash evidence, tuned timeouts and Akka's defaults
#   bench.sh recipes [options]       acquiring and releasing a lock, against etcd and ZooKeeper
#   bench.sh quorum [options]        the quorum store, against Akka.DistributedData with durable keys
#   bench.sh quorum --hints N        hand-off of N hints to a restarted node
#   bench.sh quorum --keys N         memory use while loading N keys, and one round of anti-entropy
#   bench.sh judge [options]         the checkers, on a generated history and on Porcupine's logs (--corpora FOLDER)
#   bench.sh telemetry [options]     the overhead of telemetry on scaling requests
#   bench.sh page                    the dashboard's frame rate and memory with 100 nodes, 1,000 shards and 500 events/s
#   bench.sh backup [N]              backup and restore of N registers and N objects (default: 100,000)
#   bench.sh autoscale [options]     scaling throughput, convergence, failover and idle cost
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/scripts/dotnet-root.env"

micro() {
  dotnet build "$root/tests/ActorDist.Benchmarks" -c Release -v quiet --nologo >&2
  exec "$root/artifacts/bin/ActorDist.Benchmarks/release/ActorDist.Benchmarks" \
    --filter "$1" --artifacts "$root/artifacts/benchmarks"
}

on_processes() {
  dotnet build "$root/tests/ActorDist.SystemTests" -c Release -v quiet --nologo -p:Precompile=true >&2
  exec "$root/artifacts/bin/ActorDist.SystemTests/release/ActorDist.SystemTests" "$@" --progress off --no-ansi
}

case "${1:-}" in
  requests) micro '*RequestReplyBenchmarks*' ;;
  faults) micro '*FaultTransportBenchmarks*' ;;
  clocks) micro '*VectorClockBenchmarks*' ;;
  crdt)
    shift
    exec "$root/scripts/bench-crdt.sh" "$@"
    ;;
  figures | registers | transactions | curves | upkeep | repair | start | takeover | recipes | quorum | autoscale | scaling | judge | telemetry)
    what=$1
    shift
    "$root/scripts/build-lab.sh" Benchmarks
    if [[ $what == scaling && ! " $* " =~ \ (--no-postgres|--first-load|--help)[\ =] ]]; then
      "$root/scripts/build-lab.sh" --check src/tools/ActorDist.SqlPeer
    fi
    # Else the first points of a curve would be those of code that is still being compiled.
    [[ $what != curves ]] || . "$root/scripts/short-lived.env"
    [[ " $*" != *' --first-load'* ]] || . "$root/scripts/local-cluster.env"
    exec dotnet "$root/artifacts/bin/ActorDist.Tools/release/actordist-tools.dll" "bench-$what" "$@"
    ;;
  compare)
    if [[ $# -lt 2 || $2 == -* ]]; then
      echo "bench.sh compare requires a commit, a branch or a tag, such as: bench.sh compare main --rounds 5" >&2
      exit 2
    fi
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    "$root/scripts/build-lab.sh" Benchmarks
    programs=(--beside "$("$root/scripts/build-version.sh" "$2" "$work/old")")
    shift 2
    if [[ $# -gt 0 && $1 != -* ]]; then
      programs+=(--program "$("$root/scripts/build-version.sh" "$1" "$work/new")")
      shift
    fi
    dotnet "$root/artifacts/bin/ActorDist.Tools/release/actordist-tools.dll" bench-registers "${programs[@]}" "$@"
    ;;
  backup)
    export ACTORDIST_BACKUP_ENTRIES=${2:-100000}
    if [[ ! $ACTORDIST_BACKUP_ENTRIES =~ ^[1-9][0-9]{3,6}$ ]]; then
      echo "bench.sh backup requires a number from 1000 to 9999999, such as: bench.sh backup 1000000" >&2
      exit 2
    fi
    on_processes --filter-method '*BackupSpec.Should_restore_about_as_fast*'
    ;;
  page)
    if [[ ! -d "$root/tests/ActorDist.SystemTests/Page/node_modules" ]]; then
      npm ci --prefix "$root/tests/ActorDist.SystemTests/Page" --ignore-scripts --no-audit --no-fund --silent
    fi
    on_processes --explicit only --filter-class '*PageFigures'
    ;;
  *)
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}" >&2
    exit 2
    ;;
esac
