#!/usr/bin/env bash
# Measures the cluster simulator's power. Builds one copy of the source with every bug of tests/seeded-bugs.txt behind a switch, and
# reports the CPU time until each is caught. A first pass without a bug finds the seeds that reach each switch.
#   seeded-bugs.sh [NAME...]      all bugs, or the named ones
#   --seed N    the first seed (1)
#   --count N   the number of seeds (100)
#   --tries N   the most of them to try on one bug (10)
#   --check     only checks that every edit still applies
#   --plans     instead runs each regression plan with its fix switched off. Exit code 1 if one is not violated
# Exit code 0: at least 90% were caught, including all that break a promise. 1: fewer. 2: bad options or a stale edit.
# 3: a seed or test fails without a bug too.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

fail() {
  echo "$1" >&2
  exit 2
}

first=1 count=100 tries=10 check='' plans='' chosen=()
while (($#)); do
  case $1 in
    --seed | --count | --tries)
      [[ ${2:-} =~ ^[1-9][0-9]{0,8}$ ]] || fail "$1 requires a positive number."
      case $1 in --seed) first=$2 ;; --count) count=$2 ;; *) tries=$2 ;; esac
      shift
      ;;
    --check) check=1 ;;
    --plans) plans=1 ;;
    -*)
      sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/dev/seeded-bugs.sh
      [[ $1 == --help ]] && exit 0 || exit 2
      ;;
    *) chosen+=("$1") ;;
  esac
  shift
done

declare -A edited tests projects promises built searched
bugs=()
while IFS= read -r line; do
  [[ $line != 'by '* ]] || searched[$name]=1
  case $line in
    'bug '*) name=${line#bug } name=${name%%:*} bugs+=("$name") ;;
    'by Node.'*) tests[$name]=${line#by Node.} projects[$name]=ActorDist.Node.Tests ;;
    'by Cluster.'*) tests[$name]=${line#by Cluster.} projects[$name]=ActorDist.Cluster.Tests ;;
    'by '*Tests) tests[$name]=${line#by } projects[$name]=ActorDist.Core.Tests ;;
    'by '*Spec) tests[$name]=${line#by } projects[$name]=ActorDist.Cluster.Tests ;;
    'breaks '*) promises[$name]=${line#breaks } ;;
    'in '*) file=src/ActorDist.${line#in } ;;
    '- '*) old=${line#- } ;;
    '+ '*)
      [[ -f $file ]] || fail "$name: $file does not exist. Update tests/seeded-bugs.txt."
      text=${edited[$file]:-$(<"$file")} new=${line#+ }
      [[ $text == *"$old"* && $text != *"$old"*"$old"* ]] || fail "$name: '$old' must occur once in $file. Update tests/seeded-bugs.txt."
      switch="(((System.Func<string, bool>?)System.AppContext.GetData(\"SeededBug\"))?.Invoke(\"$name\") is true)"
      [[ -z ${tests[$name]:-} || -n $plans ]] ||
        switch="(System.Environment.GetEnvironmentVariable(\"ACTORDIST_SIMULATION_BUG\") is \"$name\")"
      edited[$file]=${text/"$old"/"${new//BUG/"$switch"}"}
      ;;
  esac
done <tests/seeded-bugs.txt
for name in "${chosen[@]}"; do
  [[ " ${bugs[*]} " == *" $name "* ]] || fail "'$name' is not in tests/seeded-bugs.txt."
  [[ -n $plans${searched[$name]:-} ]] || fail "Only a regression plan guards '$name'. Add --plans."
done
if ((${#chosen[@]} == 0)); then
  for name in "${bugs[@]}"; do
    [[ -z $plans${searched[$name]:-} ]] || chosen+=("$name")
  done
fi
[[ -z $check ]] || { echo "All ${#bugs[@]} bugs apply." && exit 0; }

# The copy keeps the files' times, so a second run builds only what has changed.
copy=$PWD/artifacts/seeded-bugs
mkdir -p "$copy/artifacts" artifacts/{precompiled,simulation-runtime}
ln -sfn "$PWD"/artifacts/{precompiled,simulation-runtime} "$copy/artifacts/"
rm -rf "${copy:?}"/{src,tests}
cp -a src tests hocon build scripts Directory.* global.json ActorDist.sln .editorconfig "$copy"
mkdir -p "$copy/edited"
for file in "${!edited[@]}"; do
  kept=$copy/edited/${file//\//:}
  cmp -s "$kept" <<<"${edited[$file]}" || printf '%s\n' "${edited[$file]}" >"$kept"
  cp -p "$kept" "$copy/$file"
done
cd "$copy"
scripts/build-lab.sh
. scripts/short-lived.env
[[ runs -nt artifacts/build-Programs.stamp ]] || rm -rf runs
mkdir -p runs
: >runs/results.log
simulator=artifacts/bin/ActorDist.SimulationHost/release/actordist-sim.dll
[[ -z $plans ]] || exec dotnet "$simulator" --plans tests/seeded-bugs.txt "$copy/runs" "${chosen[@]}"

simulated=() tested=()
for name in "${chosen[@]}"; do
  if [[ -n ${tests[$name]:-} ]]; then tested+=("$name"); else simulated+=("$name"); fi
done

# Runs the tests of the bug $1 while the bug $2 is on.
run_tests() {
  ACTORDIST_SIMULATION_BUG=$2 "artifacts/bin/${projects[$1]}/release/${projects[$1]}" \
    --filter-class "*.${tests[$1]}" >"runs/$2.log" 2>&1
}

# The next search overwrites these files, and a violation may not recur on another build.
keep_evidence() {
  local evidence
  evidence=${copy%/*}/test-results/seeded-bugs-$(date +%Y%m%d-%H%M%S)-$$
  mkdir -p "$evidence"
  cp -R runs/. "$evidence"
  echo "A copy of the plans and logs stays in $evidence."
  exit "$1"
}

TIMEFORMAT=%1U
for name in "${tested[@]}"; do
  [[ -n ${built[${projects[$name]}]:-} ]] || scripts/build-lab.sh --check "tests/${projects[$name]}"
  built[${projects[$name]}]=1
  run_tests "$name" none || { echo "${tests[$name]} fails without a bug. See $copy/runs/none.log." && exit 3; }
  status=0
  seconds=$({ time run_tests "$name" "$name"; } 2>&1) || status=$?
  # Only the exit code 2 means that a test failed.
  if ((status == 2)); then result=caught; else result=missed; fi
  printf '%s %-45s %6s s  %s\n' "$result" "$name" "$seconds" "${tests[$name]}" | tee -a runs/results.log
done

if ((${#simulated[@]})); then
  dotnet "$simulator" --compile
  dotnet "$simulator" --bugs tests/seeded-bugs.txt "$copy/runs" "$first" "$count" "$tries" "${simulated[@]}" | tee -a runs/results.log ||
    keep_evidence $?
fi
caught=$(grep -c '^caught' runs/results.log || true)
echo "Caught $caught of ${#chosen[@]} bugs. The logs are in $copy/runs."
status=$((caught * 10 < ${#chosen[@]} * 9))
for name in "${chosen[@]}"; do
  if [[ -n ${promises[$name]:-} ]] && ! grep -q "^caught $name " runs/results.log; then
    echo "$name was missed, and breaks a promise: ${promises[$name]}"
    status=1
  fi
done
exit "$status"
