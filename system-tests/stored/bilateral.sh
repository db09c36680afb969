# shellcheck shell=bash disable=SC2154 # `write` sets here
# Runs the tutorial's day of a bank's own desk in the current folder. Sourced by `write`.

# B's net is agreed, received and ordered. C's gross trade is affirmed and ordered, and its receivable is written off.
run_bilateral() {
  cp -r "$here/../../examples/bilateral/." .
  # The refused import creates the account `control`.
  run fx table import tables || require_no_approvals
  repeatable fx table import tables
  repeatable fx trade import trades.csv
  repeatable fx trade import b-confirmation.mt300
  run fx trade affirm A/T2
  repeatable fx fixing run
  repeatable fx trade import b-advice.mt370
  repeatable fx bank import eur-statement.mt940
  repeatable fx fixing run
  run fx fixing write-off C/T2-1 USD
  hold_lease fx
  query fx trade list
  query fx net show
  query fx fixing list
  query fx risk show C
  query fx bank order list
}
