#!/usr/bin/env bash
# Summarizes a run of test.sh: the slowest tests, every skip with its reason, the failures and the totals. Also writes timings.tsv.
#   test-report.sh [FOLDER]   the results of one run (default: artifacts/test-results/latest)
# Exit code 0: at least one test passed and none failed. 1: otherwise. 2: no such folder.
set -euo pipefail
shopt -s nullglob
results=${1:-$(dirname "${BASH_SOURCE[0]}")/../../artifacts/test-results/latest}
if [[ ! -d $results ]]; then
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}"
  [[ $results == --help ]] && exit 0 || exit 2
fi

# Prints a line for each test in xunit's XML report: seconds, result, name, and the reason for a skip or failure.
tests_of() {
  tr '\r\n\t' '   ' <"$1" | sed $'s/<test /\\\n&/g' | awk -v OFS='\t' '
    function attribute(key) {
      return match($0, " " key "=\"[^\"]*\"") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 4) : ""
    }
    /^<test / {
      reason = match($0, /<reason>.*<\/reason>/) ? substr($0, RSTART + 8, RLENGTH - 17) : ""
      if (match($0, /<message>.*<\/message>/)) reason = substr($0, RSTART + 9, RLENGTH - 19)
      gsub(/^<!\[CDATA\[|\]\]>$/, "", reason)
      print sprintf("%.2f", attribute("time")), attribute("result"), attribute("name"), reason
    }' | sed 's/&quot;/"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'
}

export LC_ALL=C
timings=$results/timings.tsv
for log in "$results"/ActorDist.*.log; do
  project=${log%.log} tests='' status=missing
  [[ ! -e $project.xml ]] || tests=$(tests_of "$project.xml")
  [[ ! -e $project.status ]] || status=$(<"$project.status")
  [[ -s $project.xml ]] || status+=', no report'
  [[ -z $tests ]] || echo "$tests"
  # The runner crashed or timed out, or the cleanup of a fixture failed. A failed test explains only the exit code 2.
  if [[ $status != 0 && ($status != 2 || $tests != *$'\tFail\t'*) ]] || grep -qsE '<assembly [^>]*errors="[1-9]' "$project.xml"; then
    printf '0.00\tFail\t%s: the test runner failed (exit code %s)\t\n' "${project##*/}" "$status"
    tail -n 20 "$log" >&2
  fi
done | sort -rn >"$timings"

awk -F '\t' 'NR <= 10 && $1 >= 10 { printf "slow: %.0f s %s\n", $1, $3 }' "$timings"
awk -F '\t' '$2 == "Skip" { print "skipped: " $3 ": " $4 } $2 == "NotRun" { print "skipped: " $3 ": runs only on request" }' "$timings"
grep -h -m 5 -A 15 '^failed ' /dev/null "$results"/ActorDist.*.log | cut -c 1-600 || true
awk -F '\t' -v results="$results" '
  { count[$2]++ }
  $2 == "Fail" { print "failed: " $3 }
  END {
    print "Logs and timings: " results
    if (count["Pass"] + count["Fail"] == 0) print "Nothing was tested: " (NR ? "every selected test was skipped." : "no test matches.")
    printf "%d passed, %d failed, %d skipped\n", count["Pass"], count["Fail"], count["Skip"] + count["NotRun"]
    exit count["Fail"] > 0 || count["Pass"] == 0
  }' "$timings"
