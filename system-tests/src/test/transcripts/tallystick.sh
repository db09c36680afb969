#!/bin/sh
# ./tallystick of a transcript. It passes every command to the package's launcher.
set -eu

# The default port may belong to the developer's own server.
case " $* " in
  *" --port "*) ;;
  " start "* | " demo "* | " cluster start "* | " cluster demo "*) set -- "$@" --port "$FREE_PORT" ;;
esac

# Other commands run in a resident JVM. These start nodes or threads, open a node's files, or read the caller's
# descriptors.
case " $* " in
  " start "* | " cluster "* | *" demo "* | " simulate "* | " load-test "*) unset RESIDENTS ;;
  " verify "* | " recover "* | " rebuild "* | " restore "* | *" monitor "* | */dev/*) unset RESIDENTS ;;
esac
[ -c /dev/stdin ] || unset RESIDENTS
exec "$PACKAGE/bin/tallystick" "$@"
