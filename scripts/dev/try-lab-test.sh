#!/usr/bin/env bash
# Follows the guide to `lab test` in an empty folder: puts the code of examples/carts into a project from `dotnet new web`, and requires
# a verdict from the simulator and from real processes.
#   try-lab-test.sh LAB     the absolute path of an installed lab
set -euo pipefail
lab=${1:?Pass the absolute path of an installed lab.}
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

dotnet new web --output Shop --no-restore
cd Shop
for package in Akka.Cluster.Hosting Akka.Persistence.Sql Microsoft.Data.Sqlite; do
  version=$(grep -A3 "\"$package\": {" "$root/examples/carts/packages.lock.json" | grep '"resolved"' | cut -d'"' -f4)
  dotnet add package "$package" --version "$version" --no-restore
done
cp "$root"/examples/carts/*.cs .

# expect EXIT_CODE TEXT OPTION...: the last line must have the text.
expect() {
  local wanted=$1 text=$2 code=0
  shift 2
  "$lab" test --app . --write "POST /carts/{key}/items/{value}" --read "GET /carts/{key}" --retry --report "$work/report" \
    --env 'ConnectionStrings__Journal=Data Source={shared}/journal.db' "$@" | tee "$work/output" || code=$?
  if [[ $code != "$wanted" || $(tail -1 "$work/output") != *"$text"* ]]; then
    echo "lab test $* exited with code $code. Expected: code $wanted and '$text'." >&2
    exit 1
  fi
}

if [[ $(uname) == Linux ]]; then
  expect 0 "held: " --simulate --faults stop
  expect 1 "write is lost" --simulate --faults kill --env Mistake=ReplyBeforePersist --minimize-seconds 0
  # The installed lab must be able to record the messages too.
  grep -q 'WriteMessages: Cart' "$work/report/report.html"
fi
expect 1 "write is lost" --nodes 2 --faults stop --env Mistake=MemoryOnly

"$lab" init
grep -q '/carts/' actordist.json
