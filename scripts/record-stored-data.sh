#!/usr/bin/env bash
# Records the data directory of a release for StoredDataSpec. It builds that commit's node, writes one value of each kind, kills the
# node, and packs what it left. If the release has a new stored format, add a write here and a check to StoredDataTest.
#   record-stored-data.sh COMMIT
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ $# == 1 && $1 != -* ]] || {
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/record-stored-data.sh
  [[ ${1:-} == --help ]] && exit 0 || exit 2
}
. scripts/dotnet-root.env
archive=$PWD/tests/ActorDist.SystemTests/Disks/stored-by-$1.tgz
program=$(scripts/build-version.sh "$1")
data=$(mktemp -d)
# The port is below the range that the kernel assigns, and differs from the local cluster's.
"$program" --name n1 --data "$data" --profile lab --replicas 1 --port 14053 --http 0 --http2 0 --pbm 0 >/dev/null &
node=$!
trap 'kill -KILL "$node" 2>/dev/null || true; rm -rf "$data"' EXIT

endpoint() { sed -E "s/.*\"$1\":\"([^\"]*)\".*/\1/" "$data/endpoints.json"; }
pbm() { scripts/pbm "$(endpoint pbm)" "$@" >/dev/null; }
# send METHOD PATH [BODY [HEADER]]
send() {
  printf '%s' "${3:-}" |
    curl --fail --silent --show-error --max-time 60 --noproxy '*' -X "$1" --data-binary @- \
      -H "${4:-Accept: */*}" "http://$http/$2" >/dev/null
}

deadline=$((SECONDS + 120))
until [[ -e $data/endpoints.json ]] && http=$(endpoint http) && send GET ready 2>/dev/null; do
  if ((SECONDS > deadline)) || ! kill -0 "$node"; then
    echo "The node of $1 did not become ready." >&2
    exit 1
  fi
  sleep 0.2
done

# Registers, transactions and recipes.
send PUT v1/registers/town Köln
send POST v1/registers/visits/increment '{"delta":41}' 'Idempotency-Key: first'
send POST v1/registers/log/append one,
send POST v1/registers/log/append two
send PUT v1/registers/gone soon
send DELETE v1/registers/gone
pbm txn run -t 'put checking 100; put savings 0'
pbm txn run -t 'incr checking -30; incr savings 30' -i rent-12
pbm recipe work-queue put -k jobs -v resize

# The quorum store.
send PUT v1/quorum/carts/ada book
send PUT v1/quorum/carts/bob pen
send PUT v1/quorum/carts/bob ink
send PUT v1/quorum/carts/old soon
context=$(scripts/pbm "$(endpoint pbm)" --json quorum get -k carts/old | sed -E 's/.*"context":"([^"]*)".*/\1/')
pbm quorum delete -k carts/old -c "$context"
for i in $(seq 200); do
  send PUT "v1/quorum/many/$i" "v$i"
done

# CRDTs. The long edit makes the text freeze its history.
pbm crdt add -k shopping -t orset -e milk
pbm crdt inc -k likes -t pncounter -b 5
pbm crdt add -k colours -t aw-set -e blue
pbm crdt add -k tags -t op-set -e red
pbm crdt set -k prices -t lww-map -p milk -v 2
pbm crdt inc -k stock -t pncounter-map -p milk -b 4
pbm crdt add -k roles -t multimap -p admins -e ada
pbm crdt inc -k seats -t bounded-counter -b 10
send POST v1/crdts/text/note "{\"act\":\"edit\",\"insert\":\"$(printf '%150000s' '' | tr ' ' x)\"}"
send POST v1/crdts/text/note '{"act":"edit","delete":149999}'
send POST v1/crdts/text/note '{"act":"edit","insert":"after "}'

# Scaling groups and requests.
send PUT v1/requests/r-1 '{"groupId":"api","change":1}'
pbm autoscale create -t acme -n shop --min 2 --max 50
pbm autoscale submit -i keyed -g acme/shop -c 3
pbm autoscale submit -i batched -g shop -c 10
pbm autoscale create -t acme -n mail --min 1 --max 50
send POST v1.0/acme/groups/mail/scale '{"change":4}' 'Idempotency-Key: scaled'
send POST v1.0/acme/groups/mail/policies '[{"name":"later","type":"schedule","change":1,"cooldown":0,"args":{"at":"2099-01-01T00:00:00Z"}}]'
pbm autoscale create -t other -n web --max 5
send PUT v1.0/other/groups/web/config '{"metadata":{},"name":"www","cooldown":0,"minEntities":0,"maxEntities":5}'

kill -KILL "$node"
wait "$node" 2>/dev/null || true
tar -czf "$archive" -C "$data" --exclude ./log --exclude ./endpoints.json --exclude ./storage/LOG .
echo "$archive"
