# shellcheck shell=bash disable=SC2154 # `write` sets launcher and today
# Runs a day of cards, FX and the queue in the current folder. Sourced by `write`.
# Commands have their oldest spelling, which every release accepts. No argument may contain a space.

run() { "$launcher" "$@" </dev/null; }

# Runs a command that the tests run again; it must then book nothing.
repeatable() {
  run "$@"
  echo "$*" >>../repeats.txt
}

# Names a command whose JSON at the end of the day goes into the report.
query() { echo "$*" >>../queries.txt; }

# The first program to run creates the guarded account `control`, which all of them share.
require_no_approvals() {
  [ -e ../policy-set ] || post accounts/control/policy '"version":1' <<<'{"version":0}'
  touch ../policy-set
}

# Arguments: the path without .csv, the lines.
table() {
  mkdir -p "$(dirname "$1")"
  printf '%s\n' "${@:2}" >"$1.csv"
}

# Prints an MT940 in which member A pays in 1,000.00. Arguments: the account, its currency.
statement() {
  local day
  day=$(date -u +%y%m%d)
  printf '%s\n' ':20:MORNING' ":25:$1" ':28C:1/1' ":60F:C$day${2}0,00" \
    ":61:${day}C1000,00NTRFA/funding//BANK-1" ":62F:C$day${2}1000,00" '-'
}

# Prints today's acquirer reference number of a sale of member A. Argument: its number.
arn() {
  local digits day sum=0 place digit
  day=$(date -u +%y%j)
  digits=$(printf '7541333%s%011d' "${day:1}" "$1")
  for place in {0..21}; do
    digit=$((${digits:place:1} * (1 + place % 2)))
    sum=$((sum + digit / 10 + digit % 10))
  done
  echo "$digits$(((10 - sum % 10) % 10))"
}

# Arguments: the sale's number, its amount.
sale() { echo "P|$(arn "$1")|sale|first|||4111111111111111|$2|EUR|$today|5812|M-1|T-1|Cafe|Wien|AT|chip||||||"; }

# Writes MEMBER-SEQUENCE.tcf and imports it. Arguments: member, sequence, the trailer's totals, the records.
clear_file() {
  local file=$1-$2.tcf record hash=0 digest
  printf '%s\n' "H|TCF1|$1|$2|$(date -u +%FT%TZ)" "${@:4}" >"$file"
  # The sum of the ARNs' first 22 digits modulo 10^15 depends only on the last 15 of them.
  for record in "${@:4}"; do hash=$(((hash + 10#${record:9:15}) % 10 ** 15)); done
  digest=$(sha256sum <"$file")
  echo "T|$(($# - 3))|$3|$hash|${digest%% *}" >>"$file"
  repeatable cards file import "$file" --keep-file
}

load_card_tables() {
  table cards/members member,name,bic,currencies 'A,Bank A,AAAAATWW,EUR' 'B,Bank B,BBBBDEFF,EUR' \
    'NETWORK,The network,,EUR'
  table cards/bins from,to,member,product,country 541333,541333,A,,AT 411111,411111,B,,DE
  table cards/interchange kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max sale,EUR,,,,,,2000,5,,500
  if since 0.9; then
    table cards/caps member,currency,stop_at A,EUR,10000000 B,EUR,none
  fi
  if since 0.3; then
    table cards/nostros nostro,currency,use,bic,account,own_bic,from,opening_balance \
      "EUR-1,EUR,settlement,SETTDEFF,CARDS-EUR,TALYDEFF,$today,0.00"
    table cards/settlement-instructions member,currency,bic,account A,EUR,AAAAATWW,A-EUR
  fi
  if since 0.4; then
    table cards/reasons reason,stage,days,fee,currency fraud,chargeback,120,0,EUR fraud,representment,45,0,EUR \
      fraud,pre-arbitration,30,1500,EUR fraud,arbitration,30,25000,EUR
  fi
  repeatable cards table import cards
}

# Window 1 is settled and paid out; window 2 stays open.
run_cards() {
  load_card_tables
  require_no_approvals
  clear_file A 1 EUR:2:75000:0 "$(sale 1 50000)" "$(sale 2 25000)"
  run cards window close
  repeatable cards member pay-in B EUR 800 --reference in-1
  repeatable cards window settle 1
  if since 0.3; then
    statement CARDS-EUR EUR >EUR.mt940
    repeatable cards bank import EUR.mt940
    query cards bank order list
  fi
  repeatable cards member pay-out A EUR 700 --reference out-1
  clear_file A 2 EUR:1:1999:0 "$(sale 3 1999)"
  repeatable cards position correct A EUR 10 --credit B --reference correction-1
  if since 0.4; then
    clear_file B 1 '' "D|$(arn 2)|C-1|chargeback|25000|EUR|fraud||"
    table cards card,currency,expiry,amount,reference 4111110000000005,EUR,3912,2000,first
    repeatable cards card import cards.csv
    query cards dispute list
  fi
  query cards position list
  query cards file list
  query cards window list
  query cards window show 1
}

load_fx_tables() {
  table fx/members member,name,aggregate_limit_usd 'A,Bank A,5000000.00' 'B,Bank B,5000000.00'
  # These currencies have no calendar, so every day is a value date.
  table fx/rates currency,usd_rate,haircut_ppm,valid_from SGD,0.7800,50000,2020-01-01 HKD,0.1280,10000,2020-01-01
  table fx/currencies currency,cut_off,zone,instalments SGD,23:59,UTC,1 HKD,23:59,UTC,1
  table fx/matching cut_off,zone 23:59,UTC
  table fx/limits member,currency,short_limit
  if since 0.3; then
    table fx/nostros nostro,currency,use,bic,account,own_bic,from,opening_balance \
      "HKD-1,HKD,fx,SETTHKHH,DESK-HKD,DESKCHZZ,$today,0.00"
    table fx/settlement-instructions member,currency,bic,agent,account B,HKD,BBBBDEFF,AGNTHKHH,B-HKD
  fi
  repeatable fx table import fx
}

# One match is settled and one is due next week; one trade is alleged and one cancelled.
run_fx() {
  local later
  load_fx_tables
  later=$(date -u -d '+7 days' +%F)
  table trades trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date \
    "1,A,B,buy,SGD,HKD,100.00,610.00,6.1,$today,$today" "1,B,A,sell,SGD,HKD,100.00,610.00,6.1,$today,$today" \
    "2,A,B,sell,SGD,HKD,50.00,305.00,6.1,$today,$later" "2,B,A,buy,SGD,HKD,50.00,305.00,6.1,$today,$later" \
    "3,B,A,sell,SGD,HKD,30.00,183.00,6.1,$today,$later" "4,B,A,sell,SGD,HKD,20.00,122.00,6.1,$today,$later"
  repeatable fx trade import trades.csv
  run fx trade cancel B/4
  repeatable fx value-date open "$today"
  if since 0.3; then
    statement DESK-HKD HKD >HKD.mt940
    repeatable fx bank import HKD.mt940
    query fx bank order list
  else
    repeatable fx member pay-in A HKD 1000 --reference in-1
  fi
  repeatable fx member pay-in B SGD 150 --reference in-1
  repeatable fx value-date settle
  repeatable fx member pay-out B HKD 200 --reference out-1
  query fx trade list
  query fx schedule show
  query fx risk show A
  query fx risk show B
}

# Only A/P1 still waits; the tests fund and settle it.
run_queue() {
  repeatable queue submit A B EUR 10 --reference P1
  require_no_approvals
  repeatable queue pay-in B EUR 4 --reference in-1
  table payments payer,reference,payee,currency,amount,priority \
    A,C1,B,EUR,50.00,high B,C1,C,EUR,50.00, C,C1,A,EUR,50.00,urgent C,C2,A,EUR,900.00,
  repeatable queue import payments.csv
  run queue cancel C/C2
  repeatable queue pay-out B EUR 1 --reference out-1
  repeatable queue run
  query queue list
  query queue list A/P1 A/C1 B/C1 C/C1 C/C2
}
