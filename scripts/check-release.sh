#!/usr/bin/env bash
# The checks before a release, beside both test tiers.
#   check-release.sh old-tests [CLASS...]    runs the last release's tests, unchanged, against this node, pbm, client and launcher
#   check-release.sh experiments [NAME...]   runs every experiment that `lab.sh list` shows
#   check-release.sh seeds [COUNT]           simulates new seeds (default: 300), and keeps the minimized plan of a violation
#   check-release.sh awkward [STEP...]       follows the README on an awkward machine. See try-awkward-machine.sh --help
# tests/release-differences.txt lists the old tests that are expected to fail, each with its upgrade note.
# Exit code 0: passed. 1: failed. 2: bad options, or the clone lacks the release. 3: an old test was skipped, or a verdict is unknown.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
release=86934b94
old=$PWD/artifacts/old-tests
old_projects=(ActorDist.SystemTests ActorDist.Lab.Tests)

# Lays out the release's tests beside today's programs. The cached build of the release stays unchanged.
mix_versions() {
  local built project file folder
  built=$(scripts/build-version.sh "$release" --tests)
  rm -rf "$old"
  mkdir -p "$old/artifacts/bin"
  git archive "$release" | tar -x -C "$old"
  cp -R artifacts/bin/ActorDist.{Node,Pbm,Lab,Mutants} "$old/artifacts/bin/"
  cp scripts/{cluster.sh,demo.sh,lab.sh,pbm,*.env} "$old/scripts/"
  # A build would bring the old programs back.
  echo '#!/bin/sh' >"$old/scripts/build-lab.sh"

  # Tests load the client into their own process, and simulated tests the node too.
  for project in "${old_projects[@]}" ActorDist.SimulationHost; do
    cp -R "$built/artifacts/bin/$project" "$old/artifacts/bin/"
    folder=$old/artifacts/bin/$project/release
    for file in artifacts/bin/ActorDist.Node/release/{*.dll,hocon} artifacts/bin/ActorDist.Lab/release/ActorDist.Client.dll; do
      [[ ! -e $folder/${file##*/} ]] || cp -R "$file" "$folder/"
    done
  done

  # The old browser tests would skip themselves without the packages that install-test-tools.sh put in this checkout.
  for folder in tests/ActorDist.SystemTests/*/node_modules; do
    [[ ! -d $folder || ! -d $old/${folder%/*} ]] || ln -s "$PWD/$folder" "$old/$folder"
  done
}

# Each failed test must be listed, with a subject that has a row in the upgrade notes and a pattern that matches its message.
explain_failures() {
  local name message subject status=0
  while IFS=$'\t' read -r name message; do
    subject=$(message=${message:0:20000} awk -F ' [|] ' -v name="${name%%(*}" \
      '$1 == name && $3 != "" && ENVIRON["message"] ~ $3 { print $2 }' tests/release-differences.txt)
    if [[ -n $subject ]] && grep -qF "| $subject |" docs/operate/upgrade.md; then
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
  local results=$PWD/artifacts/test-results/release-$release status name project classes=()
  [[ $# -gt 0 ]] || set -- Autoscaling.Otter Clients. Crdts. Documents.DocumentSpec Doors. MainJob. Quorum. Recipes. Registers. \
    Transactions. DoctorSpec Health.OpenAccessSpec Health.PbmFailoverSpec Machines.ThreeMachinesSpec ReleasedBehaviourSpec \
    Disks.BackupSpec Disks.RestoreUnderLoadSpec Faults.FaultSwitchSpec OpenApi.SecuredHttpSpec \
    ClusterScriptSpec DemoScriptSpec InstalledLabSpec
  for name; do classes+=("ActorDist.SystemTests.$name*" "ActorDist.Lab.Tests.$name*"); done
  scripts/build-lab.sh
  mix_versions
  rm -rf "$results"
  mkdir -p "$results"
  . scripts/short-lived.env
  . scripts/dotnet-root.env
  for project in "${old_projects[@]}"; do
    status=0
    # The excluded method is a benchmark, and the excluded classes test internal types, which may change. Exit code 8 means no match.
    ACTORDIST_TEST_RESULTS=$results timeout 2h "$old/artifacts/bin/$project/release/$project" --progress off --no-ansi --output Detailed \
      --results-directory "$results" --report-xunit-xml --report-xunit-xml-filename "$project.xml" --ignore-exit-code 8 \
      --filter-not-method '*Should_restore_about_as_fast*' --filter-not-class '*.RetryScheduleTests' '*.ShardOwnersTests' \
      --filter-class "${classes[@]}" 2>&1 | tee "$results/$project.log" | sed -nE '/^(passed|failed|skipped) /p' || status=$?
    echo "$status" >"$results/$project.status"
  done
  scripts/test-report.sh "$results" || explain_failures "$results/timings.tsv"
  reject_unexpected_passes "$results/timings.tsv"
  for name; do
    grep -qiF "Tests.$name" "$results/timings.tsv" || {
      echo "No test of the release matches '$name'." >&2
      exit 2
    }
  done
  if grep -q $'\tSkip\t' "$results/timings.tsv"; then
    echo "The check is incomplete. Provide what the skipped tests require, and run their classes again." >&2
    exit 3
  fi
}

run_experiments() {
  local results=$PWD/artifacts/test-results/experiments names=("$@") catalogue name status began verdict held=0 failed=0 unknown=0
  catalogue=$(scripts/lab.sh list | cut -d ' ' -f 1)
  [[ $# -gt 0 ]] || mapfile -t names <<<"$catalogue"
  for name in "${names[@]}"; do
    grep -qxF -- "$name" <<<"$catalogue" || {
      echo "There is no experiment '$name'. List them with: ./scripts/lab.sh list" >&2
      exit 2
    }
  done
  mkdir -p "$results"
  for name in "${names[@]}"; do
    status=0 began=$SECONDS
    rm -rf "${results:?}/$name"
    timeout --foreground --kill-after 1m 20m scripts/lab.sh run "$name" --report "$results/$name" >"$results/$name.log" 2>&1 || status=$?
    case $status in
      0) verdict=held held=$((held + 1)) ;;
      3) verdict=unknown unknown=$((unknown + 1)) ;;
      130) exit 130 ;;
      *) verdict="failed with exit code $status" failed=$((failed + 1)) ;;
    esac
    printf '%-24s %4d s  %s\n' "$name" "$((SECONDS - began))" "$verdict"
  done
  echo "Logs and reports: $results"
  echo "$held held, $failed failed, $unknown unknown"
  ((failed == 0)) || exit 1
  ((unknown == 0)) || exit 3
}

case ${1:-} in
  experiments) run_experiments "${@:2}" ;;
  awkward) scripts/try-awkward-machine.sh "${@:2}" ;;
  old-tests) run_old_tests "${@:2}" ;;
  seeds)
    commit=$(git rev-parse HEAD)
    scripts/lab.sh simulate cluster --seed "$((16#${commit:0:7}))" --count "${2:-300}" \
      --report "artifacts/test-results/seeds-${commit:0:7}"
    ;;
  *)
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/check-release.sh
    [[ ${1:-} == --help ]] || exit 2
    ;;
esac
