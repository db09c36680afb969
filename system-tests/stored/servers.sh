# shellcheck shell=bash disable=SC2154 # `write` sets launcher
# Starts and stops the programs' servers. Sourced by `write`.

servers=()

# Starts a server, and waits until it logs a text. Arguments: the log's name, the text, the command.
serve() {
  local log=../$1.log deadline=$((SECONDS + 120))
  : >"$log"
  "$launcher" "${@:3}" </dev/null >"$log" 2>&1 &
  servers+=($!)
  until grep -qF "$2" "$log"; do
    if ! kill -0 $! || [ $SECONDS -gt $deadline ]; then
      echo "${*:3}: expected \"$2\" in $(realpath "$log")" >&2
      return 1
    fi
    sleep 0.5
  done
}

stop_servers() {
  local server
  for server in "${servers[@]}"; do
    kill "$server" 2>/dev/null || true
    wait "$server" || true
  done
  servers=()
}

# Takes and releases a program's lease. Argument: cards or fx.
hold_lease() {
  serve "$1" 'holds the lease' "$1" serve
  stop_servers
}
