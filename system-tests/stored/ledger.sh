# shellcheck shell=bash
# Writes records of every kind over HTTP. Sourced by `write`; the names go to accounts.txt and transfers.txt.

# Posts the standard input, and fails unless the response contains a text. Arguments: the path below /v1, the text.
post() {
  local response
  response=$(curl --silent --show-error --noproxy '*' --header 'Content-Type: application/json' --data-binary @- \
    "$TALLYSTICK_URL/v1/$1")
  if [[ $response != *"$2"* ]]; then
    echo "POST /v1/$1: expected $2 in ${response:0:500}" >&2
    return 1
  fi
}

created='"result":"created"'

# Arguments: the name, the ledger, more fields.
account() {
  post accounts "$created" <<<"{\"id\":\"$1\",\"ledger\":\"$2\",\"code\":1${3:+,$3}}"
  echo "$1" >>accounts.txt
}

# Prints a transfer. Arguments: the name, debit account, credit account, amount, ledger, code, more fields.
row() {
  printf '{"id":"%s","debit_account_id":"%s","credit_account_id":"%s","amount":"%s","ledger":"%s","code":%s%s}' \
    "${@:1:6}" "${7:+,$7}"
  echo "$1" >>transfers.txt
}

transfer() { row "$@" | post transfers "$created"; }

# Posts or voids a hold. Arguments: the name, the hold, post or void, more fields.
resolve() {
  post transfers "$created" <<<"{\"id\":\"$1\",\"pending_id\":\"$2\",\"flags\":[\"$3_pending_transfer\"]${4:+,$4}}"
  echo "$1" >>transfers.txt
}

# The tests repeat this transfer, and pay from a:0 to a:13.
first_transfer() { row t:0:0 a:0 a:1 100 EUR 1 '"user_data_32":20261221'; }

fill_ledger() {
  local uuid=6ba7b810-9dad-11d1-80b4-00c04fd430c8 hold
  post ledgers "$created" <<<'{"code":"EUR"}'
  post ledgers "$created" <<<'{"code":"JPY"}'
  account a:0 EUR
  account a:1 EUR '"user_data_128":"340282366920938463463374607431768211454","user_data_64":"64","user_data_32":32'
  account a:13 EUR '"flags":["history"]'
  account limited EUR '"flags":["debits_must_not_exceed_credits"]'
  account closed EUR
  account vault EUR '"flags":["guarded"]'
  account 17 JPY
  account $uuid JPY

  first_transfer | post transfers "$created"
  transfer t:0:1 a:1 a:13 9007199254740993 EUR 65535 '"user_data_128":"128","user_data_64":"64"'
  transfer funding a:0 limited 3000 EUR 2
  for hold in 0 1 2; do transfer hold:$hold limited a:1 1000 EUR 5 '"flags":["pending"]'; done
  row hold:3 limited a:1 1000 EUR 5 '"flags":["pending"]' | post transfers exceeds_credits
  resolve post:0 hold:0 post '"amount":"400"'
  resolve void:1 hold:1 void
  transfer expired a:0 a:1 70 EUR 5 '"flags":["pending"],"timeout":1'
  transfer sweep limited a:13 5000 EUR 3 '"flags":["balancing_debit"]'
  transfer closing closed a:0 0 EUR 4 '"flags":["pending","closing_debit"]'
  echo "[$(row chain:0 a:13 a:0 7 EUR 1 '"flags":["linked"]'),$(row chain:1 17 $uuid 9 JPY 1)]" |
    post transfers "$created"

  transfer deposit a:0 vault 100000 EUR 1
  post accounts/vault/policy '"version":1' <<<'{"version":0,"transfer_max":"50000"}'
  transfer guarded:1 vault a:1 40000 EUR 1
  post participants "$created" <<<'{"code":"bank","name":"A bank","roles":["submit","read"]}'
}

# Repeats fill the Raft log until a checkpoint is due, but add no records and compress well.
force_checkpoint() {
  local one body
  one=$(first_transfer)
  body=$one
  for _ in {1..12}; do body=$body,$body; done
  for _ in {1..3}; do post transfers '"result":"exists"' <<<"[$body]"; done
  for _ in {1..120}; do
    if [ -n "$(find node/checkpoints -type f ! -name '*.tmp')" ]; then return; fi
    sleep 0.5
  done
  echo "The node wrote no checkpoint." >&2
  return 1
}

# One branch for each release that added a kind of record.
add_later_features() {
  local escrow='"flags":["pending"],"timeout":2000000000'
  local fulfilment=000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f
  local condition=630dcd2966c4336691125448bbb25b4ff412a49c732db2c8abc1b8581bd710dd
  transfer after-checkpoint a:1 a:13 11 EUR 1
  if since 0.2; then
    transfer noted a:0 a:1 1250 EUR 7 '"note":"Rechnung 17 für Müller & Söhne, 請求書"'
  fi
  if since 0.4; then
    account agent EUR '"restricted":true'
    post ledgers "$created" <<<'{"code":"ACME","id":"30001","scale":0,"issue_account":"issued"}'
    account issued ACME '"flags":["history"]'
    account holder ACME '"flags":["debits_must_not_exceed_credits","history"]'
    transfer issue:1 issued holder 500 ACME 1
    transfer agent:open a:0 a:1 250 EUR 6 "$escrow,\"agent\":\"agent\""
    transfer lock:paid a:0 a:1 250 EUR 6 "$escrow,\"condition\":\"$condition\""
    resolve lock:post lock:paid post "\"fulfilment\":\"$fulfilment\""
  fi
  if since 0.5; then
    post participants "$created" \
      <<<'{"code":"with-cap","name":"With a cap","roles":["submit"],"caps":[{"ledger":"EUR","cap":"100000"}]}'
  fi
}
