#!/usr/bin/env bash
# Records what a release stores, with that release's own programs. Tests open each recording with the current code.
#   record-stored-data.sh COMMIT [KIND...]    the default is every kind but the last
# Kinds:
#   node       a killed node with one value of each type. For a new stored format, extend stored-values.sh and StoredDataTest
#   backup     a backup of that node
#   settings   the node.conf and the bootstrap permit from `actordist init`
#   cluster    three nodes, killed with held locks and in the middle of requests, and their backup. Requires jq
#   embedded   a killed application that embeds the registers
#   empty      three stopped nodes without data, for the upgrade test of a cluster that was never finalized
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
[[ $# -ge 1 && $1 != -* ]] || {
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/dev/record-stored-data.sh
  [[ ${1:-} == --help ]] && exit 0 || exit 2
}
release=$1
shift
[[ $# -gt 0 ]] || set -- node backup settings cluster embedded

. scripts/dotnet-root.env
. scripts/dev/recorded-nodes.sh
. scripts/dev/stored-values.sh
disks=$PWD/tests/ActorDist.SystemTests/Disks
program=$(scripts/build-version.sh "$release")
work=$(mktemp -d)
trap 'end_nodes KILL; rm -rf "$work"' EXIT

record_node() {
  start_nodes 1
  write_values
  end_nodes KILL
  pack "$home/n1" "$disks/stored-by-$release.tgz"
}

record_backup() {
  mkdir "$home/n1"
  tar -xzf "$disks/stored-by-$release.tgz" -C "$home/n1"
  start_nodes 1
  back_up "$disks/stored-by-$release.backup"
  end_nodes KILL
}

record_settings() {
  "$program" init --folder "$home/cluster" --node n1=127.0.0.1 >/dev/null
  # The tests create their own certificates and token.
  rm "$home"/cluster/n1/{*.pem,*.key,tokens}
  pack "$home/cluster/n1" "$disks/settings-by-$release.tgz"
}

record_cluster() {
  start_nodes 3 --set actordist.registers.collect-after=12s
  write_values
  hold_locks
  use_acknowledged_keys
  back_up "$disks/cluster-by-$release.backup"
  interrupt_requests

  # Opening the disks changes them, so the interrupted requests are examined on a copy.
  local recording=$home
  home=$work/copy
  cp -R "$recording" "$home"
  list_claims
  start_nodes 3
  find_interrupted_requests
  end_nodes KILL
  jq --null-input '$ARGS.named' "${facts[@]}" >"$recording/facts.json"
  pack "$recording" "$disks/cluster-by-$release.tgz"
}

record_embedded() {
  local shop command answer
  shop=$(scripts/build-version.sh "$release" --shop)
  mkfifo "$work/commands" "$work/answers"
  "$shop" n1 "$home/data" 14053 14053 2>"$work/shop.log" <"$work/commands" >"$work/answers" &
  nodes=("$!")
  exec 3>"$work/commands" 4<"$work/answers"
  for command in ready 'put town Köln' 'increment visits first' 'transfer rent-12' 'lock deploy' term; do
    echo "$command" >&3
    read -r -t 120 answer <&4 || fail "The command '$command' got no answer: $(tail "$work/shop.log")"
    [[ $answer != error* ]] || fail "The command '$command' failed: $answer"
    echo "${command%% *}=$answer" >>"$home/answers.txt"
  done
  end_nodes KILL
  exec 3>&- 4<&-
  pack "$home" "$PWD/tests/ActorDist.Coordination.Tests/embedded-by-$release.tgz"
}

record_empty() {
  start_nodes 3
  end_nodes TERM
  pack "$home" "$disks/empty-by-$release.tgz"
}

for kind; do
  declare -F "record_$kind" >/dev/null || fail "'$kind' is not a kind of recording. See --help."
  home=$work/$kind
  mkdir "$home"
  "record_$kind"
done
