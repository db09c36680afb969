#!/bin/sh
# ./tallystick of a transcript. It passes every command to the package's launcher.
set -eu

# The default port may belong to the developer's own server.
case " $* " in
  *" --port "*) ;;
  " start "* | " demo "* | " cluster start "* | " cluster demo "*) set -- "$@" --port "$FREE_PORT" ;;
esac
exec "$PACKAGE/bin/tallystick" "$@"
