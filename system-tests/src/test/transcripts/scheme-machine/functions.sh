# shellcheck shell=bash
# Machines with their own host name, users and mounts, for the guide to a scheme. They require root.

machines=$PWD/machines

# Starts a machine, and selects it.
boot() {
  mkdir -p "$machines/$1/journal" "$machines/share"
  chmod 755 "$machines/share"
  (unshare --mount --uts "$ROOT/system-tests/src/test/transcripts/scheme-machine/boot" "$machines/$1" &)
  eventually test -s "$machines/$1/pid" && on "$1"
}

# Selects the machine on which sudo runs commands.
on() { machine=$machines/$1; }

sudo() {
  env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin ROOT="$ROOT" PACKAGE="$PACKAGE" JOURNAL="$machine/journal" \
    nsenter --mount --uts --target "$(<"$machine/pid")" env --chdir "$PWD" "$@"
}

# Succeeds if the selected machine's log of a service contains a text. Arguments: the service, the text.
logged() { grep -F -- "$2" "$machine/journal/tallystick-$1"; }

# Logs on as bank B, and prints the response. Arguments: the address, the sequence number.
fix_logon() {
  local message sum
  message="35=A|34=$2|49=BANKB|52=$(date -u +%Y%m%d-%T)|56=TALLYSTICK|98=0|108=60|"
  message=$(tr '|' '\001' <<<"8=FIX.4.4|9=${#message}|$message")
  sum=$(printf %s "$message" | od -An -v -tu1 | awk '{ for (i = 1; i <= NF; i++) sum += $i } END { print sum % 256 }')
  : >fix.out
  # shellcheck disable=SC2094 # The connection stays open until the response is there.
  { printf '%s10=%03d\001' "$message" "$sum" && eventually grep -q 108= fix.out >&2; } |
    openssl s_client -quiet -no_ign_eof -connect "$1" -verify_ip "${1%:*}" -verify_return_error \
      -CAfile bank-b/ca.crt -cert bank-b/tls.crt -key bank-b/tls.key >fix.out
  tr '\001' '|' <fix.out | grep -F '|35=A|'
}
