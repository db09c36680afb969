# shellcheck shell=bash
# Stands in for a machine with the Debian package. The current folder is the machine's root, and nothing is written
# outside it. DebianPackageTest covers the package itself.

sudo() {
  local rooted=("${@/#\//$PWD/}")
  case $1 in
    apt) mkdir -p etc/tallystick etc/default var/lib/tallystick mnt/archive ;;
    chown) ls -d "${rooted[@]:3}" ;;
    cp) "${rooted[@]}" ;;
    systemctl) (start_service) > service.log 2>&1 & ;;
    *) echo "no stand-in for sudo $1" && return 1 ;;
  esac
}

# Runs the command of the package's unit, with its file of variables.
start_service() {
  local command
  sed -i.page -E "s#\"/(etc|mnt)/#\"$PWD/\1/#" etc/tallystick/node.conf
  command=$(sed -n 's/^ExecStart=[^ ]* //p' "$ROOT/dist/src/main/systemd/tallystick.service")
  unset RESIDENTS
  set -a
  # shellcheck source=/dev/null
  source etc/default/tallystick
  eval "exec \"\$PACKAGE/bin/tallystick\" ${command// \// \"\$PWD\"/}"
}
