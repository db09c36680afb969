#!/bin/sh
# ./tallystick of a transcript. It passes every command to the package's launcher.
set -eu

# The default port may belong to the developer's own server.
case " $* " in
  *" --port "*) ;;
  " start "* | " demo "* | " cluster start "* | " cluster demo "*) set -- "$@" --port "$FREE_PORT" ;;
esac

# Short commands start faster with a class data archive. The first one of each class path creates it.
case "${1:-} ${2:-} ${3:-}" in
  *demo* | *serve*) exec "$PACKAGE/bin/tallystick" "$@" ;;
  "cards "* | "fx "*) archive=$ARCHIVES/$1 ;;
  account* | batch* | key* | ledger* | node* | participant* | receipt* | status* | transfer*)
    archive=$ARCHIVES/client
    ;;
  *) exec "$PACKAGE/bin/tallystick" "$@" ;;
esac
options="${TALLYSTICK_JAVA_OPTS:-} -Xlog:disable -XX:+UseSerialGC"
options="$options -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
if mkdir "$archive" 2>/dev/null; then
  status=0
  TALLYSTICK_JAVA_OPTS="$options -XX:ArchiveClassesAtExit=$archive/new" "$PACKAGE/bin/tallystick" "$@" || status=$?
  [ ! -f "$archive/new" ] || mv "$archive/new" "$archive/classes"
  exit $status
fi
[ ! -f "$archive/classes" ] || options="$options -XX:SharedArchiveFile=$archive/classes"
TALLYSTICK_JAVA_OPTS=$options exec "$PACKAGE/bin/tallystick" "$@"
