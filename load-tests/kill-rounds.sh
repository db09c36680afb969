# Kills a program and its ledger, which is one node or a group's leader, and restarts them. Sourced by the scripts in
# this folder, with their arguments [--nodes 3] [--seed S] …, after they have set
#   program     its command, such as cards
#   port        of the first node
#   first_ms    initial estimate of its commands' duration; replaced by measurements
nodes=1
seed=$(date +%s)
while [ $# -gt 0 ]; do
  case $1 in
    --nodes) nodes=${2:?--nodes requires a number} ;;
    --seed) seed=${2:?--seed requires a number} ;;
    *) break ;;
  esac
  shift 2
done
if ! [[ $seed =~ ^(0|[1-9][0-9]{0,17})$ ]]; then
  echo "$(basename "$0"): --seed must be a whole number of up to 18 digits, not $seed" >&2
  exit 2
fi
# It chooses the kills, and the models' messages and trades.
RANDOM=$seed
launcher=${TALLYSTICK_LAUNCHER:-$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/tallystick}
name=$(basename "$0")
work=$(mktemp -d)
export TALLYSTICK_URL=http://127.0.0.1:$port TALLYSTICK_SNAPSHOTS=$work/data/snapshots
node=
killed=
declare -A took_ms
trap 'echo "$name: line $LINENO failed" >&2' ERR
trap 'end' EXIT
cd "$work"

fail() {
  echo "$name: $*" >&2
  exit 1
}

end() {
  local code=$?
  if [ "$nodes" -gt 1 ]; then
    "$launcher" cluster stop --data ledger >/dev/null 2>&1 || true
  elif [ -n "$node" ]; then
    kill -9 "$node" 2>/dev/null || true
  fi
  if [ "$code" -eq 0 ]; then
    rm -rf "$work"
  else
    echo "$name: logs and data of this run, with --seed $seed, are in $work" >&2
  fi
}

start_ledger() {
  if [ "$nodes" -gt 1 ]; then
    # A group keeps the policy of "control" in Cassandra.
    "$launcher" cluster start --detach --data ledger --port "$port" --nodes "$nodes" --heap 512m >node.log 2>&1 ||
      fail "the cluster did not start: $(tail -n 3 node.log)"
    return
  fi
  # The new process may open its log only after the first check, which would then find the previous start.
  : >node.log
  "$launcher" start --without-cassandra --data ledger --port "$port" \
    --peers "1=127.0.0.1:$((port + 1))" >node.log 2>&1 &
  node=$!
  for _ in $(seq 600); do
    grep -q 'Listening on' node.log && return
    sleep 0.2
  done
  fail "the node did not start: $(tail -n 3 node.log)"
}

# Requests that need approval by a second person are allowed without one.
ask_nobody() {
  "$launcher" policy set control --no-approvals >/dev/null
}

# Kills the node, or the group's leader, and restarts it.
kill_node() {
  if [ "$nodes" -gt 1 ]; then
    leader=$("$launcher" cluster status --data ledger --json | awk -F '[:,]' '/"leader" :/ { print $2 + 0 }')
    [ "${leader:-0}" -gt 0 ] || fail "the cluster has no leader"
    "$launcher" cluster kill "$leader" --data ledger >/dev/null
    killed="$killed leader-$leader"
    "$launcher" cluster restart "$leader" --data ledger >restart.txt 2>&1 || fail "no restart: $(cat restart.txt)"
  else
    # The shell reports killed processes when it waits for them.
    { kill -9 "$node" && wait "$node"; } 2>/dev/null || true
    killed="$killed node"
    start_ledger
  fi
}

# Replaced by scripts that check the ledger after each kill.
after_kill() { :; }

# Runs a command of the program, kills it or the node in the meantime, and repeats the command until it ends on its own.
# Returns its exit code.
interrupted() {
  local whole_ms=${took_ms[$1]:-$first_ms} began code=0 process delay_ms
  "$launcher" "$program" "$@" >out.txt 2>err.txt &
  process=$!
  # The first third is the start of Java. RANDOM is read in this shell, since a subshell seeds it again.
  delay_ms=$((whole_ms / 3 + RANDOM * 2 * whole_ms / 3 / 32768))
  sleep "$(awk -v ms=$delay_ms 'BEGIN { print ms / 1000 }')"
  if [ $((RANDOM % 2)) -eq 0 ]; then
    kill -9 "$process" 2>/dev/null && killed="$killed program" || killed="$killed -"
  else
    kill_node
  fi
  wait "$process" 2>/dev/null || true
  after_kill "$@"
  began=$(date +%s%3N)
  "$launcher" "$program" "$@" >out.txt 2>err.txt || code=$?
  began=$(($(date +%s%3N) - began))
  # If it was interrupted late, little remains to be done.
  if [ "$began" -gt "${took_ms[$1]:-0}" ]; then took_ms[$1]=$began; fi
  return $code
}

# Verifies all batches of the ledger, or of the group's first node.
verify_ledger() {
  local folder=ledger
  [ "$nodes" -eq 1 ] || folder=ledger/node-1
  "$launcher" verify --data "$folder" --without-cassandra | tail -n 1
}
