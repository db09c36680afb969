# shellcheck shell=bash
# Routes authorisations to a simulated issuer, in the current folder. Sourced by `write`.

# Prints the acceptor's response, and fails unless it has this code. Arguments: the port, the amount, the code.
authorise() { { run cards authorisation sample "$2" --port "$1" || true; } | grep "^$3 "; }

# One approval is presented and one stays open. The issuer declines a third request, and lets a fourth time out.
run_routed() {
  local port presented open
  load_card_tables
  require_no_approvals
  table cards/bins from,to,member,product,country,routed 541333,541333,A,,AT, 411111,411111,B,,DE,yes
  table cards/links member,certificate,role,dialect A,,acquirer, B,,issuer,
  repeatable cards table import cards

  serve acceptor 'listening on' cards acceptor serve --port 0 --card-numbers card-numbers
  port=$(grep -oP -m 1 '127\.0\.0\.1:\K[0-9]+' ../acceptor.log)
  serve issuer 'signed on' cards issuer simulate 411111 --acceptor "127.0.0.1:$port"
  authorise "$port" 900.68 91
  authorise "$port" 900.51 51
  presented=$(authorise "$port" 80.00 00 | cut -d ' ' -f 5)
  open=$(authorise "$port" 25.00 00 | cut -d ' ' -f 5)
  stop_servers

  run cards file sample A/1 80.00 --network-id "$presented"
  repeatable cards file import a-1.tcf --keep-file
  hold_lease cards
  query cards authorisation show "$presented"
  query cards authorisation show "$open"
  query cards owed-message list
  query cards position list
}
