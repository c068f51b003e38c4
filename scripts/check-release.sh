#!/usr/bin/env bash
# The checks before a release, beside both test tiers.
#   check-release.sh old-tests [CLASS...]   runs the last release's HTTP and pbm system tests, unchanged, against this node and pbm
#   check-release.sh seeds [COUNT]          simulates new seeds (default: 300), and keeps the minimized plan of a violation
# tests/release-differences.txt lists the old tests that are expected to fail, each with its upgrade note.
# Exit code 0: passed. 1: failed. 2: bad options, or the clone lacks the release. 3: an old test was skipped, or a seed is unknown.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
release=fd468a0a

build_release() {
  git cat-file -e "$release^{commit}" 2>/dev/null || {
    echo "This clone lacks the release $release. Run: git fetch --unshallow" >&2
    exit 2
  }
  rm -rf "$old"
  mkdir -p "$old"
  git archive "$release" | tar -x -C "$old"
  RunAnalyzers=false "$old/scripts/build-lab.sh" --check ActorDist.sln
  touch "$old/built"
}

replace_programs() {
  local program
  for program in Node Pbm; do
    rm -rf "$old/artifacts/bin/ActorDist.$program"
    cp -R "artifacts/bin/ActorDist.$program" "$old/artifacts/bin/"
  done
  # Simulated tests load the node into their own process.
  cp -R artifacts/bin/ActorDist.Node/release/{ActorDist.*.dll,actordist.dll,hocon} "$old/artifacts/bin/ActorDist.SimulationHost/release/"
  for program in artifacts/bin/ActorDist.Node/release/{ActorDist.*.dll,hocon}; do
    [[ ! -e $old_tests/${program##*/} ]] || cp -R "$program" "$old_tests/"
  done
}

# Each failed test must be listed, with a subject that has a row in the upgrade notes and a pattern that matches its message.
explain_failures() {
  local name message subject status=0
  while IFS=$'\t' read -r name message; do
    subject=$(message=${message:0:20000} awk -F ' [|] ' -v name="${name%%(*}" \
      '$1 == name && $3 != "" && ENVIRON["message"] ~ $3 { print $2 }' tests/release-differences.txt)
    if [[ -n $subject ]] && grep -qF "| $subject |" docs/compatibility.md; then
      echo "expected: $name ($subject)"
    else
      echo "BREAK: $name. Fix the product, or give the difference an upgrade note and a line in tests/release-differences.txt."
      status=1
    fi
  done < <(awk -F '\t' '$2 == "Fail" { print $3 "\t" $4 }' "$1")
  return "$status"
}

# A listed test that passes means that the list is outdated, or that the old node was tested by mistake.
reject_unexpected_passes() {
  awk -F '\t| [|] ' '
    NR == FNR { listed[$1]; next }
    { sub(/[(].*/, "", $3); seen[$3, $2] }
    END {
      for (name in listed) {
        if ((name, "Pass") in seen && !((name, "Fail") in seen)) {
          print "UNEXPECTED PASS: " name ". If the difference is gone, remove its line from tests/release-differences.txt."
          status = 1
        }
      }
      exit status
    }' tests/release-differences.txt "$1"
}

run_old_tests() {
  old=$PWD/artifacts/releases/$release
  old_tests=$old/artifacts/bin/ActorDist.SystemTests/release
  local results=$PWD/artifacts/test-results/release-$release status=0 name classes=()
  [[ $# -gt 0 ]] || set -- Autoscaling.Otter Clients. Crdts. Documents.DocumentSpec Doors. MainJob. Quorum. Recipes. Registers. \
    Transactions. DoctorSpec Health.OpenAccessSpec Health.PbmFailoverSpec Machines.ThreeMachinesSpec ReleasedBehaviourSpec \
    Disks.BackupSpec Disks.RestoreUnderLoadSpec Faults.FaultSwitchSpec OpenApi.SecuredHttpSpec
  for name; do classes+=("ActorDist.SystemTests.$name*"); done
  scripts/build-lab.sh
  [[ -e $old/built ]] || build_release
  replace_programs
  # The old browser tests would skip themselves without the packages that install-test-tools.sh put in this checkout.
  for name in tests/ActorDist.SystemTests/*/node_modules; do
    [[ ! -d $name || ! -d $old/${name%/*} ]] || ln -sfn "$PWD/$name" "$old/$name"
  done
  rm -rf "$results"
  mkdir -p "$results"
  . scripts/short-lived.env
  # The excluded method is a benchmark.
  ACTORDIST_TEST_RESULTS=$results timeout 2h "$old_tests/ActorDist.SystemTests" --progress off --no-ansi --output Detailed \
    --results-directory "$results" --report-xunit-xml --report-xunit-xml-filename ActorDist.SystemTests.xml \
    --filter-not-method '*Should_restore_about_as_fast*' --filter-class "${classes[@]}" 2>&1 |
    tee "$results/ActorDist.SystemTests.log" | sed -nE '/^(passed|failed|skipped) /p' || status=$?
  echo "$status" >"$results/ActorDist.SystemTests.status"
  scripts/test-report.sh "$results" || explain_failures "$results/timings.tsv"
  reject_unexpected_passes "$results/timings.tsv"
  for name; do
    grep -qiF $'\t'"ActorDist.SystemTests.$name" "$results/timings.tsv" || {
      echo "No test of the release matches '$name'." >&2
      exit 2
    }
  done
  if grep -q $'\tSkip\t' "$results/timings.tsv"; then
    echo "The check is incomplete. Provide what the skipped tests require, and run their classes again." >&2
    exit 3
  fi
}

case ${1:-} in
  old-tests) run_old_tests "${@:2}" ;;
  seeds)
    commit=$(git rev-parse HEAD)
    scripts/lab.sh simulate cluster --seed "$((16#${commit:0:7}))" --count "${2:-300}" --batch 5 \
      --report "artifacts/test-results/seeds-${commit:0:7}"
    ;;
  *)
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/check-release.sh
    [[ ${1:-} == --help ]] || exit 2
    ;;
esac
