# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with common.sh and the scripts
# Builds system-tests/campaigns if necessary, and sets campaigns to its Java command line. Sourced by the scripts in
# this folder.

# The nodes use the classes that ./tallystick runs, with its Cassandra; this builds them if necessary.
"$(dirname "${BASH_SOURCE[0]}")/../tallystick" --version >/dev/null
module=system-tests/campaigns
sources="src/main ../../load-tests/src/main"
# shellcheck source=load-tests/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

# The checks keep every transfer in memory. One collector thread and two compiler threads: the clients must not take
# resources from the nodes.
# shellcheck disable=SC2207 # options are split at spaces
campaigns=(java $(java_options -Xms256m -Xmx3g -XX:+UseSerialGC -XX:CICompilerCount=2)
  -cp "$jar:$root/load-tests/target/*:$root/load-tests/target/lib/*:$root/support/iso8583/target/classes"
  io.tallystick.campaign.Campaigns)
