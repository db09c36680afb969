#!/usr/bin/env bash
# Writes the archive that RepeatedPaymentsTest reads: record.sh LAUNCHER_OF_A_RELEASE ARCHIVE.zip [PORT]
#   node/         the data folder after commands.txt has run once, without the public log's keys
#   repeated.txt  each command, and what the release printed when it ran again
#   work/         the files that it then wrote
set -euo pipefail
launcher=$(realpath "$1")
archive=$(realpath "$2")
commands=$(realpath "$(dirname "$0")/commands.txt")
port=${3:-8080}
today=$(date -u +%F)
day=$(date -u +%y%m%d)
export TALLYSTICK_URL=http://127.0.0.1:$port USER=anna
scratch=$(mktemp -d)
cd "$scratch"

"$launcher" start --without-cassandra --data node --port "$port" >node.log 2>&1 &
node=$!
trap 'kill "$node" 2>/dev/null || true; rm -rf "$scratch"' EXIT
until grep -q 'Takes transfers' node.log; do
  kill -0 "$node"
  sleep 1
done

table() { printf '%s\n' "${@:2}" >"$1.csv"; }

# A statement in which A pays in 1,000.00: ACCOUNT CURRENCY
statement() {
  printf '%s\n' ':20:MORNING' ":25:$1" ':28C:1/1' ":60F:C$day${2}0,00" \
    ":61:${day}C1000,00NTRFA/funding//BANK-1" ":62F:C$day${2}1000,00" '-' >"$2.mt940"
}

# EUR and HKD have a nostro account; CHF and SGD have none.
mkdir cards fx
table cards/members member,name,bic,currencies 'A,Bank A & Söhne,AAAAATWW,EUR CHF' 'B,,,EUR CHF' \
  'NETWORK,The network,,EUR CHF'
table cards/bins from,to,member,product,country 541333,541333,A,,AT
table cards/interchange kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max sale,,,,,,,2000,,,
table cards/nostros nostro,currency,use,bic,account,own_bic,from,opening_balance \
  "EUR-1,EUR,settlement,DEUTDEFF,DE89370400440532013000,TALYDEFF,$today,0.00"
table cards/settlement-instructions member,currency,bic,account A,EUR,AAAAATWW,AT611904300234573201
table fx/members member,name,aggregate_limit_usd 'A,Bank A,5000000.00' 'B,Bank B,5000000.00'
table fx/rates currency,usd_rate,haircut_ppm,valid_from SGD,0.7800,50000,2026-01-01 HKD,0.1280,10000,2026-01-01
table fx/currencies currency,cut_off,zone,instalments SGD,23:59,UTC,1 HKD,23:59,UTC,1
table fx/limits member,currency,short_limit
table fx/nostros nostro,currency,use,bic,account,own_bic,from,opening_balance \
  "HKD-1,HKD,fx,SETTHKHH,DESK-HKD,DESKCHZZ,$today,0.00"
table fx/settlement-instructions member,currency,bic,agent,account A,HKD,AAAAATWW,AGNTHKHH,A-HKD
statement DE89370400440532013000 EUR
statement DESK-HKD HKD
"$launcher" cards load cards
"$launcher" account policy control --nobody
"$launcher" fx load fx
"$launcher" cards bank load EUR.mt940
"$launcher" fx bank load HKD.mt940

# Runs the commands of the standard input, with their files below a folder.
run() {
  while read -r line; do
    echo "\$ $line"
    read -ra words <<<"${line//WORK/$1}"
    "$launcher" "${words[@]}" </dev/null | sed "s#$1/#WORK/#g"
  done
}
run data <"$commands"
"$launcher" cards window close
"$launcher" cards window settle 1
{
  cat "$commands"
  echo 'cards report 1 --out WORK/cards/statements --reports WORK/pages'
} | run work >repeated.txt

kill "$node"
wait "$node" || true
rm -r node/public-log work/pages
find work -name '*.snapshot' -delete
python3 -m zipfile -c "$archive" node repeated.txt work
