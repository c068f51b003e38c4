# shellcheck shell=bash
# Runs the nodes of record-stored-data.sh: $program, on folders below $home. Requests go to n1.
home='' program='' http=''
nodes=()

fail() {
  echo "$1" >&2
  exit 1
}

# retry DESCRIPTION COMMAND...: repeats a command until it succeeds.
retry() {
  local deadline=$((SECONDS + 120))
  until "${@:2}" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "Waited two minutes for $1."
    sleep 0.2
  done
}

# endpoint NODE KIND
endpoint() { sed -E "s/.*\"$2\":\"([^\"]*)\".*/\1/" "$home/$1/endpoints.json"; }

pbm() { scripts/pbm "$(endpoint n1 pbm)" "$@"; }

# ask METHOD PATH [BODY [CURL_OPTION...]]: prints the response, and fails unless it is a success.
ask() {
  printf '%s' "${3:-}" |
    curl --fail --silent --show-error --max-time 60 --noproxy '*' -X "$1" --data-binary @- "${@:4}" "http://$http/$2"
}

# send METHOD PATH [BODY [IDEMPOTENCY_KEY]]
send() { ask "$1" "$2" "${3:-}" -H "Idempotency-Key:${4:+ $4}" >/dev/null; }

# expect_rejection STATUS METHOD PATH BODY [IDEMPOTENCY_KEY]
expect_rejection() {
  local status
  status=$(ask "$2" "$3" "$4" -H "Idempotency-Key:${5:+ $5}" --no-fail --output /dev/null --write-out '%{http_code}')
  [[ $status == "$1" ]] || fail "$2 $3 got status $status instead of $1."
}

is_ready() { http=$(endpoint "$1" http) && send GET ready; }

# start_nodes COUNT [OPTION...]
start_nodes() {
  local number seeds=()
  # The ports are below the range that the kernel assigns, and differ from the local cluster's.
  for number in $(seq "$1"); do
    seeds+=(--seed "127.0.0.1:$((14052 + number))")
  done
  for number in $(seq "$1"); do
    rm -f "$home/n$number/endpoints.json"
    # Without downing, a busy machine or a slow link removes no node.
    "$program" --name "n$number" --data "$home/n$number" --profile lab --replicas "$1" --port "$((14052 + number))" \
      --http 0 --http2 0 --pbm 0 "${seeds[@]}" --set 'akka.cluster.downing-provider-class=""' \
      --set 'actordist.node.bootstrap-permit=""' \
      --set akka.cluster.failure-detector.acceptable-heartbeat-pause=20s "${@:2}" >/dev/null &
    nodes+=("$!")
  done
  for number in $(seq "$1" -1 1); do
    retry "n$number to become ready" is_ready "n$number"
  done
}

# end_nodes SIGNAL
end_nodes() {
  [[ ${#nodes[@]} -gt 0 ]] || return 0
  kill "-$1" "${nodes[@]}" 2>/dev/null || true
  wait "${nodes[@]}" 2>/dev/null || true
  nodes=()
}

back_up() {
  pbm backup create -f "$home/new.backup" >/dev/null
  chmod 644 "$home/new.backup"
  mv "$home/new.backup" "$1"
  echo "$1"
}

# pack FOLDER ARCHIVE: omits the logs, which name this machine's paths.
pack() {
  tar -czf "$2" -C "$1" --numeric-owner --exclude log --exclude endpoints.json --exclude LOG --exclude 'LOG.old.*' .
  echo "$2"
}
