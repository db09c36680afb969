#!/bin/sh
# Loads the members and cards of a load test into a test ledger, and runs an acceptor until Ctrl-C. Safe to repeat.
#   TALLYSTICK      the command, if tallystick is not on the PATH
#   TALLYSTICK_URL  the node, if it is not http://127.0.0.1:8080
#   LISTEN_HOST     this machine's name, if Gatling runs on another one. It then needs the folder tls/client
set -eu
tallystick=$(command -v "${TALLYSTICK:-tallystick}") || { echo "set TALLYSTICK to the path of bin/tallystick" >&2; exit 2; }
case $tallystick in /*) ;; *) tallystick=$PWD/$tallystick ;; esac
cd "$(dirname "$0")"
export TALLYSTICK_CARDS_PASSWORD="${TALLYSTICK_CARDS_PASSWORD:-load-test}"

if members=$("$tallystick" cards table show members 2>/dev/null) && ! echo "$members" | grep -q TESTACQ; then
  echo "this ledger has other members, which the test would replace: start a new node" >&2
  exit 1
fi

# The column "certificate" of the table links. Links on loopback have none.
fingerprint() {
  [ -z "${LISTEN_HOST:-}" ] || openssl x509 -in "$1/tls.crt" -noout -fingerprint -sha256 | cut -d= -f2
}

routed=@ROUTED@
set -- --port @PORT@
if [ -n "${LISTEN_HOST:-}" ]; then
  command -v openssl >/dev/null || { echo "LISTEN_HOST requires openssl" >&2; exit 2; }
  if [ ! -d tls ]; then
    "$tallystick" tls create --out tls --nodes 2 --host-name "$LISTEN_HOST"
    mv tls/node-2 tls/client/TESTISS
  fi
  set -- "$@" --host "$LISTEN_HOST" --link-tls tls/node-1
fi
printf 'member,certificate,verified,role\nTESTACQ,%s,no,\n' "$(fingerprint tls/client)" >tables/links.csv
if "$routed"; then
  printf 'TESTISS,%s,no,issuer\n' "$(fingerprint tls/client/TESTISS)" >>tables/links.csv
  set -- "$@" --card-numbers card-numbers
fi

"$tallystick" cards table import tables
"$tallystick" policy set control --no-approvals
"$routed" || "$tallystick" cards card import cards.csv >tokens.txt
exec "$tallystick" cards acceptor serve "$@"
