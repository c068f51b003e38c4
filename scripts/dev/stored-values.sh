# shellcheck shell=bash
# shellcheck disable=SC2154 # recorded-nodes.sh declares home and program.
# The writes of record-stored-data.sh. StoredDataTest and StoredClusterSpec check their effects.

# The values that differ between recordings, as arguments of jq.
facts=()
note() { facts+=(--arg "$1" "$2"); }

write_values() {
  local context i
  # Registers, transactions and recipes.
  send PUT v1/registers/town Köln
  send POST v1/registers/visits/increment '{"delta":41}' first
  send POST v1/registers/log/append one, one
  send POST v1/registers/log/append two two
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
  context=$(pbm --json quorum get -k carts/old | sed -E 's/.*"context":"([^"]*)".*/\1/')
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
  send POST v1/crdts/text/note "{\"act\":\"edit\",\"insert\":\"$(printf '%150000s' '' | tr ' ' x)\"}" long
  send POST v1/crdts/text/note '{"act":"edit","delete":149999}' cut
  send POST v1/crdts/text/note '{"act":"edit","insert":"after "}' after

  # Scaling groups and requests.
  send PUT v1/requests/r-1 '{"groupId":"api","change":1}'
  pbm autoscale create -t acme -n shop --min 2 --max 50
  pbm autoscale submit -i keyed -g acme/shop -c 3
  pbm autoscale submit -i batched -g shop -c 10
  pbm autoscale create -t acme -n mail --min 1 --max 50
  send POST v1.0/acme/groups/mail/scale '{"change":4}' scaled
  send POST v1.0/acme/groups/mail/policies \
    '[{"name":"later","type":"schedule","change":1,"cooldown":0,"args":{"at":"2099-01-01T00:00:00Z"}}]' later
  pbm autoscale create -t other -n web --max 5
  send PUT v1.0/other/groups/web/config '{"metadata":{},"name":"www","cooldown":0,"minEntities":0,"maxEntities":5}'

  # Rejections whose cause is then removed.
  expect_rejection 404 DELETE 'v1.0/late/groups/kept?force=true' '' too-early
  pbm autoscale create -t late -n kept --max 5
  send PUT v1/registers/blocker here
  expect_rejection 412 POST v1/transactions \
    '{"name":"blocked","read":[{"key":"blocker","version":0}],"success":[{"put":"blocker","value":"late"}]}'
  send DELETE v1/registers/blocker
} >/dev/null

# The lease is the longest possible. It runs on the nodes' monotonic clocks, so it does not expire in a recording.
open_session() { ask POST v1/recipes/sessions "{\"leaseMs\":86400000,\"owner\":\"$1\"}" | jq -er .session; }

# recipe OPERATION SESSION
recipe() { ask POST "v1/recipes/$1" "{\"session\":\"$2\"}"; }

hold_locks() {
  local holder waiter token
  holder=$(open_session holder)
  waiter=$(open_session waiter)
  # A lock that was lost would start again with token 1.
  recipe lock/deploy/acquire "$waiter" >/dev/null
  recipe lock/deploy/release "$waiter" >/dev/null
  token=$(recipe lock/deploy/acquire "$holder" | jq -er .token)
  recipe lock/deploy/acquire "$waiter" >/dev/null
  note holder "$holder"
  note waiter "$waiter"
  note token "$token"
}

# acknowledged_key CLIENT: the key of a new call, which ends the client's earlier calls.
acknowledged_key() {
  local headers epoch clock
  headers=$(ask PUT v1/registers/clock '' -H "Idempotency-Key: actordist-auto..$RANDOM$RANDOM" --dump-header - | tr -d '\r')
  epoch=$(sed -n 's/^Idempotency-Epoch: //p' <<<"$headers")
  clock=$(sed -n 's/^Idempotency-Clock: //p' <<<"$headers")
  [[ -n $epoch && -n $clock ]] || fail "The cluster does not offer acknowledged keys."
  echo "actordist-auto.$epoch.ack.$1.$clock.$clock"
}

# call FACT CLIENT METHOD PATH BODY
call() {
  local key
  key=$(acknowledged_key "$2")
  send "$3" "$4" "$5" "$key"
  note "$1" "$key"
}

is_collected() { pbm --json register stat -k collected | jq -e '[.replicas[].version] == [0, 0, 0]'; }

use_acknowledged_keys() {
  call collectedCall a PUT v1/registers/collected old
  send DELETE v1/registers/collected
  retry "the collection of a tombstone" is_collected

  call endedCall b POST v1/registers/sold/increment '{"delta":1}'
  call openCall b POST v1/registers/sold/increment '{"delta":10}'
  call openTransaction c POST v1/transactions '{"success":[{"put":"left","value":"old"},{"put":"right","value":"old"}]}'
  send PUT v1/registers/left new
}

# Starts requests one after the other over slow links, and kills the nodes. Each request has then reached another step.
interrupt_requests() {
  local i senders=()
  for i in $(seq 32); do
    send PUT "v1/requests/create-$i" "{\"groupId\":\"cut/g$i\",\"change\":1}"
  done
  pbm fault slow --delay 100ms >/dev/null
  for i in $(seq 32); do
    send PUT "v1/requests/cut-$i" "{\"groupId\":\"cut/g$i\",\"change\":2}" 2>/dev/null &
    senders+=("$!")
    send POST v1/transactions "{\"success\":[{\"increment\":\"from-$i\",\"delta\":-1},{\"increment\":\"to-$i\",\"delta\":1}]}" \
      "cut-$i" 2>/dev/null &
    senders+=("$!")
    send POST "v1/registers/count-$i/increment" '{"delta":1}' "cut-$i" 2>/dev/null &
    senders+=("$!")
    sleep 0.05
  done
  end_nodes KILL
  wait "${senders[@]}" || true
}

# Lists the claims on each stopped node's disk.
list_claims() {
  local node
  for node in n1 n2 n3; do
    "$program" backup --data "$home/$node" --file "$home/$node.backup" --allow-partial >/dev/null 2>&1
    gzip -dc "$home/$node.backup" | grep -aoE 'request-target/cut-[0-9]+' | sort -u
  done >"$home/claims"
}

is_locked_and_committed() { [[ $(pbm txn locks -k "$1") == *writes* && $(ask GET "v1/registers/$1" 2>/dev/null) == 1 ]]; }

# Notes the oldest request that stopped at each step. Fails if the kill missed a step.
find_interrupted_requests() {
  local i recorded size claimed='' decided='' locked=''
  recorded=$(ask GET 'v1/requests?limit=100')
  for i in $(seq 32 -1 1); do
    if is_locked_and_committed "to-$i"; then
      locked=$i
    fi
    [[ $recorded != *"\"cut-$i\""* ]] || continue
    size=$(ask GET "v1.0/cut/groups/g$i/state" | jq -e .group.desiredCapacity)
    if ((size == 3)); then
      decided=$i
      continue
    fi
    # A claim on one disk may or may not survive a restart.
    (($(grep -cx "request-target/cut-$i" "$home/claims") < 2)) || claimed=$i
  done
  [[ -n $claimed && -n $decided && -n $locked ]] ||
    fail "The kill missed a step (claimed: '$claimed', decided: '$decided', locked: '$locked'). Record the cluster again."
  note claimedRequest "$claimed"
  note decidedRequest "$decided"
  note lockedTransaction "$locked"
}
