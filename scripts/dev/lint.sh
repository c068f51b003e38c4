#!/usr/bin/env bash
# Runs the C# format check and analyzers, shellcheck, Pyflakes, ESLint on JavaScript, and tsc --checkJs on JavaScript outside tests/.
#   lint.sh           the solution, and every script of ours that tests/lint/exempt.txt does not list
#   lint.sh FILE...   these scripts or .csproj files, by their paths from the repository root
# install-test-tools.sh installs the tools. Exit code 0: clean. 1: findings. 2: a tool or file is missing.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
if [[ ${1:-} == -* ]]; then
  sed -n '2,/^set /{s/^# \{0,1\}//p}' scripts/dev/lint.sh
  [[ $1 == --help ]] && exit 0 || exit 2
fi
missing() {
  echo "$1" >&2
  exit 2
}

PATH=$PWD/tests/lint/node_modules/.bin:$PATH
for tool in shellcheck eslint tsc; do
  command -v "$tool" >/dev/null || missing "$tool was not found. Run ./scripts/dev/install-test-tools.sh."
done
for file; do
  [[ -f $file ]] || missing "$file was not found."
done

files=("$@")
if [[ $# -eq 0 ]]; then
  listed=$(git -c core.quotePath=false ls-files --cached --others --exclude-standard ':!*.csproj' ':!*/Page/Vendor/*' |
    grep -vxFf tests/lint/exempt.txt)
  mapfile -t files <<<"$listed"
fi

shell=() javascript=() typed=() python=() projects=()
for file in "${files[@]}"; do
  [[ -f $file ]] || continue
  case $file in
    ActorDist.sln | *.csproj) projects+=("$file") ;;
    *.sh | *.bash) shell+=("$file") ;;
    *.py) python+=("$file") ;;
    *.js | *.mjs | *.cjs)
      javascript+=("$file")
      [[ $file == tests/* ]] || typed+=("$file")
      ;;
    *) [[ ! -x $file || ! $(head -n 1 "$file") =~ ^#!.*[/\ ](ba|da)?sh ]] || shell+=("$file") ;;
  esac
done

status=0
if [[ ${#python[@]} -gt 0 ]]; then
  pyflakes=$(command -v pyflakes3 || command -v pyflakes) || missing "pyflakes was not found. Run ./scripts/dev/install-test-tools.sh."
  "$pyflakes" "${python[@]}" || status=1
fi
[[ ${#shell[@]} -eq 0 ]] || shellcheck --external-sources "${shell[@]}" || status=1
[[ ${#javascript[@]} -eq 0 ]] || eslint --config tests/lint/eslint.config.mjs --max-warnings 0 "${javascript[@]}" || status=1
# A node serves both asset folders under one path. tsc accepts rootDirs only from a file.
mkdir -p artifacts
project=artifacts/lint-$$.json
trap 'rm -f "$project"' EXIT
cat >"$project" <<JSON
{ "compilerOptions": { "rootDirs": ["../src/ActorDist.Node/Page/Assets", "../src/ActorDist.Dashboard/Page/Assets"] },
  "files": [$(printf '"../%s",' "${typed[@]}")] }
JSON
if [[ ${#typed[@]} -gt 0 ]] && ! errors=$(tsc --allowJs --checkJs --noEmit --strict --pretty false --target es2023 --module preserve \
  --moduleDetection force --skipLibCheck --typeRoots tests/lint/node_modules/@types --project "$project" 2>&1); then
  # tsc also reports on the exempt files that a new file imports. An indented line continues the error above it.
  awk -F '(' 'NR == FNR { exempt[$0]; next } !/^ / { shown = !($1 in exempt) } shown { print; found = 1 } END { exit found }' \
    tests/lint/exempt.txt - <<<"$errors" || status=1
fi
echo "Linted ${#shell[@]} shell, ${#python[@]} Python and ${#javascript[@]} JavaScript files; type-checked ${#typed[@]}."
# A Debug build leaves the programs of the other scripts as they are.
for file in "${projects[@]}"; do
  echo "Analyzing $file ..."
  dotnet format whitespace "$(dirname "$file")" --folder --exclude artifacts --verify-no-changes || status=1
  dotnet build "$file" -c Debug -v quiet -nologo -tl:off -nodeReuse:false -p:RunAnalyzers=true || status=1
done
exit "$status"
