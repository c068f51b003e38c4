#!/usr/bin/env bash
# The checks before a release, beside both test tiers.
#   check-release.sh examples                builds and runs the last release's example programs against the libraries of HEAD
#   check-release.sh experiments [NAME...]   runs every experiment that `lab.sh list` shows
#   check-release.sh seeds [COUNT]           simulates new seeds (default: 300), and keeps the minimized plan of a violation
#   check-release.sh awkward [STEP...]       follows the README on an awkward machine. See try-awkward-machine.sh --help
# Exit code 0: passed. 1: failed. 2: bad options, or the clone lacks the release. 3: a verdict is unknown.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
release=62a6f627

# Works in a clone, so that the examples of this checkout stay as they are.
run_old_examples() {
  local clone=$PWD/artifacts/old-examples
  git cat-file -e "$release^{commit}" || exit 2
  rm -rf "$clone"
  git clone --quiet . "$clone"
  cd "$clone"
  # The lock files must match today's projects.
  git restore --source "$release" --overlay -- examples ':!*packages.lock.json'
  scripts/try-packages.sh artifacts/feed
  scripts/dev/try-existing-projects.sh artifacts/feed
  scripts/test.sh Testbed --filter Shop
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
  awkward) scripts/dev/try-awkward-machine.sh "${@:2}" ;;
  examples) run_old_examples ;;
  seeds)
    commit=$(git rev-parse HEAD)
    scripts/lab.sh simulate cluster --seed "$((16#${commit:0:7}))" --count "${2:-300}" \
      --report "artifacts/test-results/seeds-${commit:0:7}"
    ;;
  *)
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/dev/check-release.sh
    [[ ${1:-} == --help ]] || exit 2
    ;;
esac
