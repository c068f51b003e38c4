#!/usr/bin/env bash
# Tests a rolling upgrade and rollback under load. No acknowledged write may be lost, and requests may fail only while a node
# is restarting.
#   upgrade.sh OLD [NEW]    OLD and NEW are commits, branches or tags. NEW defaults to the working tree
#   --one-way               skip the rollback, for an older version that cannot read the newer one's data
#   --finalize              end with a finalized upgrade. OLD must have older formats than NEW
#   --data=FOLDER           start from a copy of a new cluster's data directories: n1, n2 and n3 in this folder
#   --set=PATH=VALUE        a setting for every node
# Builds are kept in ~/.cache/actordist.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
usage() { sed -n '2,/^set /{s/^# \{0,1\}//p}' scripts/upgrade.sh; }

versions=() options=()
for word; do
  case $word in
    --help | -h)
      usage
      exit 0
      ;;
    -*) options+=("$word") ;;
    *) versions+=("$word") ;;
  esac
done
if [[ ${#versions[@]} -lt 1 || ${#versions[@]} -gt 2 ]]; then
  usage >&2
  exit 2
fi

scripts/build-lab.sh Experiments
old=$(scripts/build-version.sh "${versions[0]}")
new=$PWD/artifacts/bin/ActorDist.Node/release/actordist
[[ ${#versions[@]} -eq 1 ]] || new=$(scripts/build-version.sh "${versions[1]}")
. scripts/short-lived.env
dotnet artifacts/bin/ActorDist.Tools/release/actordist-tools.dll upgrade --from "$old" --to "$new" "${options[@]}"
