#!/bin/sh
# Loads the banks and FIX sessions of a load test into a test ledger, and runs the desk until Ctrl-C. Safe to repeat.
#   TALLYSTICK      the command, if tallystick is not on the PATH
#   TALLYSTICK_URL  the node, if it is not http://127.0.0.1:8080
#   LISTEN_HOST     this machine's name, if Gatling runs on another one. It then needs the folder tls/client
set -eu
tallystick=$(command -v "${TALLYSTICK:-tallystick}") || { echo "set TALLYSTICK to the path of bin/tallystick" >&2; exit 2; }
case $tallystick in /*) ;; *) tallystick=$PWD/$tallystick ;; esac
cd "$(dirname "$0")"
host=${LISTEN_HOST:-127.0.0.1}

if members=$("$tallystick" fx table show members 2>/dev/null) && ! echo "$members" | grep -q 'Load test'; then
  echo "this ledger has other members, which the test would replace: start a new node" >&2
  exit 1
fi

# The desk requires a certificate for each bank. The first one is its own.
if [ ! -d tls ]; then
  banks=$(($(wc -l <tables/fix-sessions.csv) - 1))
  "$tallystick" tls create --out tls --nodes $((banks + 1)) --host-name "$host" >/dev/null
  for node in $(seq 2 $((banks + 1))); do mv "tls/node-$node" "tls/client/BANK$((node - 2))"; done
fi
# Limits require an approval policy for the account control, which the first load opens.
if ! echo "$members" | grep -q 'Load test'; then
  mkdir -p no-limits
  cp tables/* no-limits
  head -n 1 tables/limits.csv >no-limits/limits.csv
  "$tallystick" fx table import no-limits
fi
"$tallystick" policy set control --no-approvals
"$tallystick" fx table import tables
"$tallystick" fx value-date open "$(date -u +%Y-%m-%d)"
exec "$tallystick" fx serve --fix --fix-tls tls/node-1 --fix-address "$host"
