#!/usr/bin/env bash
# Divides the full tier into shards of about equal duration, by the times in tests/full-tier-times.tsv.
#   test-shards.sh --record [FOLDER...]   updates those times from runs of the full tier, its shards or its gate (default: the latest run)
#   test-shards.sh I N                    reads the full names of test methods, and prints the classes of shard I of N
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
times=$root/tests/full-tier-times.tsv
export LC_ALL=C

record() {
  local folder updated tiers='-(full|gate)-'
  [[ $# -gt 0 ]] || set -- "$root/artifacts/test-results/latest"
  for folder; do
    if [[ ! -s $folder/timings.tsv || ! $(basename "$(cd "$folder" && pwd -P)") =~ $tiers ]]; then
      echo "$folder has no results of the full tier. Run: ./scripts/test.sh --full" >&2
      exit 2
    fi
    # A test that failed or was skipped did not take its usual time, so its class keeps the old record.
    updated=$(awk -F '\t' '
      NR == FNR { if (/^#/) print; else recorded[$1] = $2; next }
      {
        class = $3
        sub(/[(].*/, "", class)
        sub(/[.][^.]*$/, "", class)
        if ($2 == "Pass") measured[class] += $1
        else if ($2 != "NotRun") incomplete[class]
      }
      END {
        for (class in measured) if (!(class in incomplete)) recorded[class] = measured[class]
        for (class in recorded) printf "%s\t%.1f\n", class, recorded[class]
      }' "$times" "$folder/timings.tsv" | sort)
    echo "$updated" >"$times"
  done
  echo "$times has the times of $(grep -vc '^#' "$times") classes."
}

# Without a record, a method counts as 20 s if it may start a cluster, and otherwise as 5 s.
estimate_classes() {
  awk -F '\t' '
    NR == FNR { recorded[$1] = $2; next }
    {
      sub(/[.][^.]*$/, "")
      estimated[$0] += /SystemTests|Testbed/ ? 20 : 5
    }
    END { for (class in estimated) print (class in recorded ? recorded[class] : estimated[class]), class }' "$times" -
}

# The longest remaining class goes to the shortest shard. A class is never split, because its tests may share a cluster.
select_shard() {
  sort -k 1,1rn -k 2 | awk -v shard="$1" -v shards="$2" '{
    shortest = 1
    for (i = 2; i <= shards; i++) if (total[i] + 0 < total[shortest] + 0) shortest = i
    total[shortest] += $1
    if (shortest == shard) print $2
  }'
}

case $#:${1:-}:${2:-} in
  *:--record:*) record "${@:2}" ;;
  2:[1-9]*:[1-9]*) estimate_classes | select_shard "$1" "$2" ;;
  *)
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}"
    [[ ${1:-} == --help ]] || exit 2
    ;;
esac
