#!/usr/bin/env bash
# Benchmarks, each beside what it is compared with, in one run:
#   bench.sh requests              a scaling request through its shard region, beside a bare Akka entity through the same kind of region
#   bench.sh clocks                comparing and merging vector clocks of five entries
#   bench.sh faults                request and reply between two nodes, with the fault switch's table under the links and without it
#   bench.sh crdt [options]        the text sequence on recorded editing sessions, beside npm's libraries where node is installed
#   bench.sh crdt updates          counters and sets beside Akka.DistributedData's own
#   bench.sh crdt spread           ten thousand objects and a set of 100,000 elements reach every node
#   bench.sh registers [options]   registers of three durable nodes, beside three members of etcd where that is installed
#   bench.sh registers --kill      the gap in writes when a node is killed
#   bench.sh registers --down      the same workloads while one member of three is dead
#   bench.sh registers --keys N    memory and disk while N keys are loaded
#   bench.sh registers --help      everything else
#   bench.sh compare OLD [NEW] [options]   the registers of two commits in turns, or of one and the sources as they are; exit code 4: NEW is slower
#   bench.sh transactions [options]  1, 2 and 5 keys at once, apart and contended, beside Txn of three members of etcd
#   bench.sh curves [options]      what an operation costs with more registers, objects, groups, locks, elements, counters, nodes and bytes; --svg FILE draws it
#   bench.sh upkeep [options]      a backup, a hand-off, a new disk and rest of nodes that hold large values, beside writing those
#   bench.sh start [options]       processor time until a node is ready, and its puts when young beside those when warm
#   bench.sh takeover [options]    stages of the takeover after SIGKILL: by evidence (hurried and not), by the tuned resolver alone, by Akka's defaults
#   bench.sh takeover --help       cases, load and other systems
#   bench.sh recipes [options]     acquire and release of a lock, three durable nodes beside three members of etcd and three servers of ZooKeeper
#   bench.sh quorum [options]      the quorum store of three durable nodes beside Akka.DistributedData with durable keys; clocks; siblings
#   bench.sh quorum --hints N      hand-off of N hints to a node that comes back
#   bench.sh quorum --keys N       memory while N keys are loaded, and a round of anti-entropy over them
#   bench.sh judge [options]       how long the judges take, on Porcupine's logs (--corpora FOLDER) and on a made history
#   bench.sh telemetry [options]   scaling requests a second and processor time a request, with telemetry and without, in turns
#   bench.sh page                  frames a second and memory of the page in Chromium, fed as by 100 nodes with 1,000 shards and 500 events a second
#   bench.sh backup [N]            N registers and N objects (100,000) are written by clients, saved, and restored to a new cluster
#   bench.sh autoscale [options]   policies executed a second, groups converging, a group's owner killed, a fleet at rest; one of them: --executes, --converge, --gap, --fleet
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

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
  registers | transactions | curves | upkeep | start | takeover | recipes | quorum | autoscale | judge | telemetry)
    what=$1
    shift
    "$root/scripts/build-lab.sh"
    # Else the first points of a curve would be those of code that is still being compiled.
    [[ $what != curves ]] || . "$root/scripts/short-lived.env"
    exec dotnet "$root/artifacts/bin/ActorDist.Lab/release/lab.dll" "bench-$what" "$@"
    ;;
  compare)
    if [[ $# -lt 2 || $2 == -* ]]; then
      echo "bench.sh compare wants a commit, a branch or a tag, such as: bench.sh compare main --rounds 5" >&2
      exit 2
    fi
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    "$root/scripts/build-lab.sh"
    programs=(--beside "$("$root/scripts/build-version.sh" "$2" "$work/old")")
    shift 2
    if [[ $# -gt 0 && $1 != -* ]]; then
      programs+=(--program "$("$root/scripts/build-version.sh" "$1" "$work/new")")
      shift
    fi
    dotnet "$root/artifacts/bin/ActorDist.Lab/release/lab.dll" bench-registers "${programs[@]}" "$@"
    ;;
  backup)
    export ACTORDIST_BACKUP_ENTRIES=${2:-100000}
    if [[ ! $ACTORDIST_BACKUP_ENTRIES =~ ^[1-9][0-9]{3,6}$ ]]; then
      echo "bench.sh backup wants a number from 1000 to 9999999, in digits alone, such as: bench.sh backup 1000000" >&2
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
    sed -n '2,/^set /{s/^# \{0,1\}//p}' "${BASH_SOURCE[0]}" >&2
    exit 2
    ;;
esac
