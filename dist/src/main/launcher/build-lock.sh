# shellcheck shell=bash disable=SC2154 # root is the caller's
# One build at a time in a checkout: ./tallystick and load-tests/common.sh write some of the same jars. Both source this
# file after commands.sh, and set root to the checkout.
#
# The lock is a folder, since mkdir is atomic and macOS has no flock. Its file pid has two lines: the id of the process
# that holds it, and that process's start time.

build_lock=$root/target/launcher.lock

# Runs a command of this shell while it holds the lock. Replaces the shell's traps.
with_build_lock() {
  await_build_lock
  trap release_build_lock EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  identity_of $$ >"$build_lock/pid"
  "$@"
  release_build_lock
  trap - EXIT HUP INT TERM
}

# A process's id and start time: after a restart of the machine or container, another process may have its id.
identity_of() {
  echo "$1"
  if [ -r "/proc/$1/stat" ]; then
    sed 's/.*) //' "/proc/$1/stat" | cut -d ' ' -f 20
  else
    ps -o lstart= -p "$1" 2>/dev/null || true
  fi
}

build_lock_holder() { cat "$build_lock/pid" 2>/dev/null || true; }

await_build_lock() {
  local holder pid announced='' unnamed=0
  { mkdir -p "$root/target" && [ -w "$root/target" ]; } || fail "cannot write in $root, so cannot build there."
  until mkdir "$build_lock" 2>/dev/null; do
    holder=$(build_lock_holder)
    pid=${holder%%$'\n'*}
    # A process that has just created the lock has not written its id yet, so it gets 20 rounds.
    if [ -z "$holder" ]; then unnamed=$((unnamed + 1)); else unnamed=0; fi
    if [ $unnamed -gt 20 ] || { [ -n "$holder" ] && ! is_running "$pid" "$holder"; }; then
      remove_stale_lock "$holder"
      unnamed=0
      continue
    fi
    [ -n "$announced" ] || say "waiting for the build in process ${pid:-unknown} (lock: $build_lock)"
    announced=yes
    sleep 0.3 2>/dev/null || sleep 1
  done
}

# Arguments: a process id, and the identity that it must have.
is_running() { kill -0 "$1" 2>/dev/null && [ "$(identity_of "$1")" = "$2" ]; }

# The given holder may have released the lock before it exited, and another process may hold it now. If several
# processes find the lock stale, only one can rename it.
remove_stale_lock() {
  if [ "$(build_lock_holder)" = "$1" ] && mv "$build_lock" "$build_lock.stale.$$" 2>/dev/null; then
    rm -rf "$build_lock.stale.$$"
  fi
}

# Also ends the background processes of a build, which ignore Ctrl-C.
release_build_lock() {
  local job
  for job in $(jobs -p); do kill "$job" 2>/dev/null || true; done
  rm -rf "$build_lock"
}
