#!/usr/bin/env bash
# Measures the cluster simulator's power. Builds one copy of the source with every bug of tests/seeded-bugs.txt behind a switch, and
# counts the seeds until each is caught.
#   seeded-bugs.sh [NAME...]      all bugs, or the named ones
#   --seed N    the first seed (1)
#   --count N   the most seeds for one bug (100)
#   --check     only checks that every edit still applies
# Exit code 0: at least 90% were caught, 1: fewer, 2: bad options or a stale edit, 3: a seed does not hold without a bug either.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

fail() {
  echo "$1" >&2
  exit 2
}

first=1 count=100 check='' chosen=()
while (($#)); do
  case $1 in
    --seed | --count)
      [[ ${2:-} =~ ^[1-9][0-9]{0,8}$ ]] || fail "$1 requires a positive number."
      if [[ $1 == --seed ]]; then first=$2; else count=$2; fi
      shift
      ;;
    --check) check=1 ;;
    -*)
      sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/seeded-bugs.sh
      [[ $1 == --help ]] && exit 0 || exit 2
      ;;
    *) chosen+=("$1") ;;
  esac
  shift
done

declare -A edited
bugs=()
while IFS= read -r line; do
  case $line in
    'bug '*) name=${line#bug } name=${name%%:*} bugs+=("$name") ;;
    'in '*) file=src/ActorDist.${line#in } ;;
    '- '*) old=${line#- } ;;
    '+ '*)
      [[ -f $file ]] || fail "$name: $file does not exist. Update tests/seeded-bugs.txt."
      text=${edited[$file]:-$(<"$file")} new=${line#+ }
      [[ $text == *"$old"* && $text != *"$old"*"$old"* ]] || fail "$name: '$old' must occur once in $file. Update tests/seeded-bugs.txt."
      switch="(System.Environment.GetEnvironmentVariable(\"ACTORDIST_SIMULATION_BUG\") is \"$name\")"
      edited[$file]=${text/"$old"/"${new//BUG/"$switch"}"}
      ;;
  esac
done <tests/seeded-bugs.txt
((${#chosen[@]})) || chosen=("${bugs[@]}")
for name in "${chosen[@]}"; do
  [[ " ${bugs[*]} " == *" $name "* ]] || fail "'$name' is not in tests/seeded-bugs.txt."
done
[[ -z $check ]] || { echo "All ${#bugs[@]} bugs apply." && exit 0; }

# The copy keeps the files' times, so a second run builds only what has changed.
copy=$PWD/artifacts/seeded-bugs
mkdir -p "$copy/artifacts" artifacts/{precompiled,simulation-runtime}
ln -sfn "$PWD"/artifacts/{precompiled,simulation-runtime} "$copy/artifacts/"
rm -rf "${copy:?}"/{src,runs}
cp -a src hocon build scripts Directory.* global.json ActorDist.sln .editorconfig "$copy"
for file in "${!edited[@]}"; do
  printf '%s\n' "${edited[$file]}" >"$copy/$file"
  if [[ $file -nt tests/seeded-bugs.txt ]]; then times=$file; else times=tests/seeded-bugs.txt; fi
  touch -r "$times" "$copy/$file"
done
"$copy/scripts/build-lab.sh"
mkdir "$copy/runs"

# Succeeds if one of so many seeds is violated.
search() {
  local status=0
  ACTORDIST_SIMULATION_BUG=$1 "$copy/scripts/lab.sh" simulate cluster --seed "$first" --count "$2" --jobs 1 --batch 10 --minimize false \
    --report "$copy/runs/$1" >"$copy/runs/$1.log" || status=$?
  ((status == 1)) && grep -q '^violated' "$copy/runs/$1.log"
}

caught=0 most=1
for name in "${chosen[@]}"; do
  if search "$name" "$count"; then
    seeds=$(grep -c '^\[' "$copy/runs/$name.log")
    caught=$((caught + 1)) most=$((seeds > most ? seeds : most))
    printf '%-36s %3d seeds  %.110s\n' "$name" "$seeds" "$(sed -n 's/^violated: //p' "$copy/runs/$name.log")"
  else
    printf '%-36s missed     %s\n' "$name" "$(grep 'seeds held' "$copy/runs/$name.log" || echo 'The simulator did not run.')"
  fi
done
echo "Caught $caught of ${#chosen[@]} bugs. The logs are in $copy/runs. Running the first $most seeds without a bug ..."
if search none "$most" || ! grep -q '^held' "$copy/runs/none.log"; then
  echo "The count is not reliable. Without a bug, the result is $(tail -n 1 "$copy/runs/none.log")"
  exit 3
fi
echo "They held."
((caught * 10 >= ${#chosen[@]} * 9))
