# The behaviour that the Java, Python and JavaScript clients share. ClientCasesTest runs each case with each client
# against a real node that requires signed requests.
#
# A case runs as a new participant with the EUR accounts main and shop, and vault and treasury, whose debits
# need one and two approvals.
# Transfers go from main to shop unless they name accounts. `paid` is the balance of shop after the case.
# `except` names a client that has no methods for the case; `only` names the one client that it concerns.
#
# A step has:
#   call, with   the client's method and its arguments; `times` repeats a row under other ids
#                `together` submits its `calls` at once with a combining client, and returns the outcome of each
#                `json` makes another call, and returns the JSON text of each field of its result
#   returns      the result; fields that are not listed are not compared, and {count: N} matches a list of that length
#   fails        the error
#   retry        seconds for retries; 0 by default
#   timeout      seconds for a response
#   key          maker (default), approver, second (of the treasury), stranger, operator, rfc-8032 or none
#   key_mode     permissions that the participant's key file gets before the step
#   server       proxy (default), prefixed (the proxy under a path), nowhere, tls (a node that requires client
#                certificates), a list of these, or cluster: three unsigned nodes, the leader first
#   same_client  uses the client of the step before
#   before       late_copy: the proxy forwards the request that it kept; leader_stops: the cluster loses its leader;
#                hold_expires: the hold h-4 expires
#   tls          the client's TLS folder: none (default), ca, client, or the certificate of a key: operator, stranger
#                or maker, who has no accounts on that node at first
#   proxy        the proxy's actions, one for each request; it passes later requests on
#   requests     the number of requests that reach the proxy, without readiness probes
#   readiness    how the proxy responds to a probe: ready (default), not_ready or silent; prefixed is always ready
#   within       seconds in which the step must end
#
# With `forward`, the node gets the request before the proxy acts; with `keep`, only in a later step. An action is a
# `status` with the `code` of a problem document or a `body`, or a `fault`: close the connection, cut the node's response
# in half, stall, or freeze after half of the response. With `until_probed`, the node's response waits for two probes.
# The proxy decodes slashes in paths if its action is `decode`.

# The expected values of the first two cases were computed with OpenSSL.
- name: signatures
  steps:
    - call: sign
      key: rfc-8032
      with: {method: GET, target: /v1/status, created: 1790000000, nonce: f3N0b25l}
      returns:
        Signature-Input: 'sig1=("@method" "@path");created=1790000000;nonce="f3N0b25l";keyid="3bd415d11f2adaceb50e34f207ff26bf";alg="ed25519"'
        Signature: 'sig1=:JaHBJxx73GclbaHpTrC7LKdMLK60R6U/jC2m2VZ4sUfA+/P88jxr8TW7R1QFBtvoiQ4WaaC19mm9w1+S8irbCQ==:'
    - call: sign
      key: rfc-8032
      with:
        method: GET
        target: /v1/accounts/fees%2Feur/transfers?side=debit&from=2026-01-01T00%3A00%3A00Z
        created: 1790000000
        nonce: f3N0b25l
      returns:
        Signature: 'sig1=:J/dzfq73gPJAFT6JKTpvvI/FhKpV3bpXdey++Z72RdXAvLwkypRI2jfdmXh+Auow+ZN0j9OxDeBFVX/+/6LkCw==:'
    - call: sign
      key: rfc-8032
      with: {method: POST, target: /v1/transfers, body: '{"note":"Žluťoučký €"}', created: 1790000000, nonce: f3N0b25l}
      returns:
        Content-Digest: 'sha-256=:/rlcYLkWRPlMppOAf/3xChk2F02MFFm6tyajJdw5U/4=:'
        Signature: 'sig1=:OgqwBg/X8IqdLJ6M0eBzAilw1/xCa044f+ZMh4cSziISYypZJmsZNZQ9M2xb3nz6j88W73m0C00zdGsFwOWiDQ==:'

- name: besides its owner, only the group may read a key file
  steps:
    - {key_mode: r--------, call: account, with: {id: shop}, returns: &key-accepted {id: shop}}
    - {key_mode: r--r-----, call: account, with: {id: shop}, returns: *key-accepted}
    - {key_mode: rw-r-----, call: account, with: {id: shop}, returns: *key-accepted}
    - {key_mode: rw-rw----, call: account, with: {id: shop}, fails: &exposed {code: key_file_exposed}}
    - {key_mode: rw---x---, call: account, with: {id: shop}, fails: *exposed}
    - {key_mode: r--r--r--, call: account, with: {id: shop}, fails: *exposed}
    - {key_mode: rw-----w-, call: account, with: {id: shop}, fails: *exposed}
    - {key_mode: rw------x, call: account, with: {id: shop}, fails: *exposed}

- name: internal ids
  steps:
    - {call: internal_id, with: {id: 'customer:1', scope: ''}, returns: '0xba5efaaeabef8cfbbd4097bc5538cc70'}
    - {call: internal_id, with: {id: 'customer:1', scope: bank-a}, returns: '0x11edea8d4d8537eacfbb1c5dd9f72527'}
    - {call: internal_id, with: {id: '@/customer:1', scope: bank-a}, returns: '0xba5efaaeabef8cfbbd4097bc5538cc70'}
    - {call: internal_id, with: {id: '@bank-b/main', scope: bank-a}, returns: '0x994fc6ee13f653b8b19603e111b20f90'}
    - {call: internal_id, with: {id: '17', scope: ''}, returns: '0x00000000000000000000000000000011'}
    - {call: internal_id, with: {id: '17', scope: bank-a}, returns: '0x7f5fe11974e5483010484731b54c7527'}
    - {call: internal_id, with: {id: '017', scope: bank-a}, returns: '0x7f5fe11974e5483010484731b54c7527'}
    - {call: internal_id, with: {id: "M\u00fcller", scope: bank-a}, returns: '0x9decac32ba04d14265382f172c272087'}
    - {call: internal_id, with: {id: "Mu\u0308ller", scope: bank-a}, returns: '0x9decac32ba04d14265382f172c272087'}
    - call: internal_id
      with: {id: 6BA7B810-9dad-11d1-80b4-00c04fd430c8, scope: ''}
      returns: '0x6ba7b8109dad11d180b400c04fd430c8'
    - call: internal_id
      with: {id: 6ba7b810-9dad-11d1-80b4-00c04fd430c8, scope: bank-a}
      returns: '0xd7066e8297011995780b4d6b9b4936bb'
    - call: internal_id
      with: {id: '0xBA5EFAAEABEF8CFBBD4097BC5538CC70', scope: bank-a}
      returns: '0xba5efaaeabef8cfbbd4097bc5538cc70'

- name: an id takes effect once, in every form
  paid: 12
  steps:
    - call: submit
      with: &forms {rows: [{id: t-1, amount: 5}, {id: '17', amount: 3}, {id: 6ba7b810-9dad-11d1-80b4-00c04fd430c8, amount: 4}]}
      returns: {rows: [{result: created}, {result: created}, {result: created}]}
    - {call: submit, with: *forms, returns: {rows: [{result: exists}, {result: exists}, {result: exists}]}}
    - {call: submit, with: {rows: [{id: t-1, amount: 6}]}, returns: {rows: [{result: exists_with_different_amount}]}}
    - call: lookup_transfers
      with: {ids: ['17', absent, 6ba7b810-9dad-11d1-80b4-00c04fd430c8]}
      returns: [{amount: 3}, null, {amount: 4}]

- name: names and notes stay text
  steps:
    - {call: create_accounts, with: {ids: [main/transfers, 'Müller:1']}, returns: {rows: [{result: created}, {result: created}]}}
    - call: submit
      with: {rows: [{id: 2026/ž, debit: main/transfers, credit: 'Müller:1', amount: 7, note: '"5 €" & <b> \ 💶'}]}
      returns: {rows: [{result: created}]}
    - {call: account, with: {id: main/transfers}, returns: {id: main/transfers, debits_posted: 7}}
    - {call: transfer, with: {id: 2026/ž}, returns: {name: 2026/ž, note: '"5 €" & <b> \ 💶'}}
    - {call: transfers_of, with: {id: 'Müller:1'}, returns: [{name: 2026/ž}]}
    - {call: transfers_of, with: {id: main}, returns: []}
    - {call: lookup_accounts, with: {ids: [absent, 'Müller:1']}, returns: [null, {credits_posted: 7}]}
    - {call: reverse, with: {id: 2026/ž}, returns: {result: created}}
    - {call: reverse, with: {id: 2026/ž}, returns: {result: exists}}

- name: amounts keep all 63 bits
  paid: 9223372036854775807
  steps:
    - call: submit
      with: {rows: [{id: big, amount: '9007199254740993'}, {id: rest, amount: '9214364837600034814'}]}
      returns: {rows: [{result: created}, {result: created}]}
    - {call: transfer, with: {id: big}, returns: {amount: '9007199254740993'}}
    - {call: account, with: {id: shop}, returns: {credits_posted: '9223372036854775807'}}

- name: records are JSON in the form of the HTTP API
  except: java
  steps:
    - {call: submit, with: {rows: [{id: big, amount: '9007199254740993'}, {id: small, amount: 5}]}, returns: {refused: null}}
    - {call: json, with: {call: transfer, with: {id: big}}, returns: {amount: '"9007199254740993"'}}
    - call: json
      with: {call: transfer, with: {id: small}}
      returns: {amount: '"5"', debit_account_id: '"main"', code: '1', user_data_64: '"0"', user_data_32: '0', settled: 'true', note: null}
    - {call: json, with: {call: account, with: {id: shop}}, returns: {credits_posted: '"9007199254740998"', debits_posted: '"0"', flags: '[]'}}
    - {call: json, with: {call: create_ledger, with: {code: EUR}}, key: operator, returns: {id: '"978"', scale: '2'}}

- name: a float is not an amount
  except: java
  paid: 0
  steps:
    - call: submit
      with: {rows: [{id: t-1, float: 12.0}]}
      fails: {kind: NothingEntered, code: amount_malformed}
      requests: 0
    - {call: minor_units, with: {text: '90071992547409.93', scale: 2}, returns: '9007199254740993'}
    - {call: minor_units, with: {text: '12.500', scale: 2}, returns: 1250}
    - {call: minor_units, with: {text: '12', scale: 2}, returns: 1200}
    - {call: minor_units, with: {text: '12.505', scale: 2}, fails: {code: amount_malformed}}
    - {call: minor_units, with: {text: '1,250', scale: 2}, fails: {code: amount_malformed}}
    - {call: minor_units, with: {text: '-1', scale: 2}, fails: {code: amount_malformed}}

- name: a chain settles as a whole or not at all
  paid: 11
  steps:
    - call: submit
      with: {chain: true, rows: [{id: a-1, amount: 5}, {id: a-2, credit: absent, amount: 6}]}
      returns: {rows: [{result: linked_event_failed}, {result: credit_account_not_found}], refused: {result: credit_account_not_found}}
    - call: submit
      with: {rows: [{id: a-2, amount: 6}]}
      returns: {rows: [{result: id_already_failed, first_result: credit_account_not_found}]}
    - call: submit
      with: {chain: true, rows: [{id: b-1, amount: 5}, {id: b-2, amount: 6}]}
      returns: {rows: [{result: created}, {result: created}], refused: null}

- name: a chain that is resent with changes does not hide its settled rows
  paid: 15
  steps:
    - call: submit
      with: {chain: true, rows: [{id: c-1, amount: 1}, {id: c-2, amount: 2}, {id: c-3, amount: 4}, {id: c-4, amount: 8}]}
      returns: {refused: null}
    - call: submit
      with: &changed
        chain: true
        rows: [{id: c-1, amount: 1}, {id: c-2, amount: 2}, {id: c-3, amount: 40}, {id: new, amount: 16}, {id: c-4, amount: 8}]
      returns:
        rows: [{result: exists}, {result: exists}, {result: exists_with_different_amount}, {result: linked_event_failed}, {result: exists}]
    - {call: transfer, with: {id: new}, returns: null}
    - {call: submit, with: *changed, proxy: [{forward: true}, {status: 503, code: queue_full}], fails: {kind: OutcomeUnknown}}

- name: holds
  paid: 80
  steps:
    - call: submit
      with: {rows: [{id: h-1, amount: 50, hold: 600}, {id: h-2, amount: 50, hold: 600}, {id: h-3, amount: 50, hold: 600}]}
      returns: {refused: null}
    - {call: holds, with: {id: main}, returns: [{name: h-3}, {name: h-2}, {name: h-1}]}
    - {call: account, with: {id: main}, returns: {debits_pending: 150, debits_posted: 0}}
    - call: submit
      with: {rows: [{id: part, posts: h-1, amount: 30}, {id: all, posts: h-2}, {id: none, voids: h-3}]}
      returns: {rows: [{result: created, amount: 30}, {result: created, amount: 50}, {result: created}]}
    - {call: transfer, with: {id: h-1}, returns: {pending_state: posted, resolved_by: {amount: 30}}}
    - {call: holds, with: {id: main}, returns: []}

- name: the state of a hold shows whether it has paid
  paid: 50
  steps:
    - call: submit
      with: &holds
        rows:
          - {id: h-1, amount: 50, hold: 600}
          - {id: h-2, amount: 50, hold: 600}
          - {id: h-3, amount: 50, hold: 600}
          - {id: h-4, amount: 50, hold: 1}
          - {id: paid, posts: h-2}
          - {id: released, voids: h-3}
      returns: {refused: null}
    - {before: hold_expires, call: states, with: {rows: [{id: h-4, amount: 50, hold: 1}]}, returns: [{hold: expired}]}
    - call: states
      with: *holds
      returns: &hold-states
        - {state: settled, final: true, hold: open}
        - {state: settled, final: true, hold: posted}
        - {state: settled, final: true, hold: voided}
        - {state: settled, final: true, hold: expired}
        - {state: settled, hold: null}
        - {state: settled, hold: null}
    - {call: abandon, with: *holds, returns: *hold-states}
    - {call: states, with: {rows: [{id: h-1, amount: 51, hold: 600}]}, returns: [{state: conflict, hold: null}]}

- name: escrows
  paid: 30
  steps:
    - {call: create_accounts, with: {ids: [agent, contra]}, returns: {refused: null}}
    - call: submit
      with:
        rows:
          - {id: locked, amount: 10, hold: 600, condition: e0e77a507412b120f6ede61f62295b1a7b2ff19d3dcc8f7253e51663470c888e}
          - {id: entrusted, amount: 20, hold: 600, agent: agent}
      returns: {refused: null}
    - {call: escrows, with: {id: shop}, returns: [{name: entrusted}, {name: locked}]}
    - call: submit
      with: {rows: [{id: opened, posts: locked, fulfilment: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}]}
      returns: {rows: [{result: created}]}
    - call: submit
      with: {decision: dvp-7, rows: [{id: released, posts: entrusted}]}
      returns: {rows: [{result: created}, {result: created, amount: 20}, {result: created}]}
    - {call: transfer, with: {id: 'dvp-7:return'}, returns: {amount: 1}}
    - {call: escrows, with: {id: shop}, returns: []}

- name: a debit of a guarded account waits
  paid: 0
  steps:
    - {call: submit, with: &guarded {rows: [{id: t-1, debit: vault, amount: 5}]}, returns: {rows: [{result: waiting}], waiting: t-1}}
    - {call: transfer, with: {id: t-1}, returns: null}

- name: the last approval settles, even if its response is lost
  except: java
  paid: 5
  steps:
    - {call: submit, with: *guarded, returns: {waiting: t-1}}
    - {call: approvals, key: approver, returns: [{approvals_needed: 1, signed: {kind: transfer, transfers: [{amount: 5}]}}]}
    - {call: approve, key: approver, retry: 60, proxy: [{forward: true}, {forward: true, fault: close}], returns: {state: settled}}
    - {call: states, with: *guarded, returns: [{state: settled}]}
    - {call: submit, with: *guarded, returns: {rows: [{result: exists}], waiting: null}}

- name: an earlier approval counts once, even if its response is lost
  except: java
  paid: 5
  steps:
    - {call: submit, with: {rows: [{id: t-1, debit: treasury, amount: 5}]}, returns: {waiting: t-1}}
    - {call: approve, key: approver, retry: 60, proxy: [{forward: true}, {forward: true, fault: close}], returns: {state: waiting}}
    - {call: approve, key: approver, returns: {state: waiting}}
    - {call: approvals, key: second, returns: [{approvals_needed: 2, approvals_counted: 1}]}
    - {call: approve, key: second, returns: {state: settled}}

- name: a declined chain does not settle
  except: java
  paid: 0
  steps:
    - call: submit
      with: &declined {chain: true, rows: [{id: t-1, debit: vault, amount: 5}, {id: t-2, amount: 6}]}
      returns: {rows: [{result: waiting}, {result: waiting}]}
    - {call: approvals, key: approver, returns: [{signed: {kind: chain, transfers: [{amount: 5}, {amount: 6}]}}]}
    - {call: decline, key: approver, returns: {state: declined}}
    - {call: states, with: *declined, returns: [{state: declined, final: true}, {state: declined, final: true}]}
    - {call: submit, with: *declined, fails: {kind: NothingEntered, code: request_declined}}

- name: the change feed resumes at its cursor
  steps:
    - {call: submit, with: {rows: [{id: t-1, amount: 1}, {id: t-2, amount: 2}, {id: t-3, amount: 3}]}, returns: {refused: null}}
    - {call: changes, with: {take: 2}, returns: {first: [{name: t-1}, {name: t-2}], resumed: [{name: t-3, amount: 3}]}}
    - {call: changes, with: {take: 3}, returns: {first: {count: 3}, resumed: []}}

- name: the change feed has no refused or abandoned transfer
  paid: 100
  steps:
    - {call: submit, with: {rows: [{id: t-1, credit: nobody, amount: 99999}]}, returns: {refused: {result: credit_account_not_found}}}
    - {call: abandon, with: {rows: [{id: t-2, amount: 555}]}, returns: [{state: abandoned}]}
    - {call: submit, with: {rows: [{id: t-3, amount: 100}]}, returns: {refused: null}}
    - {call: changes, with: {take: 1}, returns: {first: [{name: t-3, amount: 100}], resumed: []}}
    - {call: changes, with: {take: 1}, proxy: [{status: 200, body: '{"changes":[]}'}], fails: {code: not_tallystick}}

- name: refusals of the node are not retried
  paid: 0
  steps:
    - call: submit
      with: {rows: [{id: t-1, amount: 5}, {id: t-2, amount: 5, ledger: CHF}]}
      retry: 60
      fails: {kind: NothingEntered, code: ledger_unknown, field: ledger, row: 1}
      requests: 1
    - {call: submit, with: &pay {rows: [{id: t-1, amount: 5}]}, key: none, retry: 60, fails: {kind: NothingEntered, code: signature_missing}}
    - {call: submit, with: *pay, key: stranger, retry: 60, fails: {kind: NothingEntered, code: key_unknown}, requests: 1}
    - {call: submit, with: {rows: [{id: t, amount: 1}], times: 8191}, fails: {kind: NothingEntered, code: rows_too_many}, requests: 0}
    - {call: create_ledger, with: {code: EUR}, key: operator, returns: {code: EUR, scale: 2}}

- name: responses that prove that nothing entered
  paid: 0
  steps:
    - {call: submit, with: *pay, server: nowhere, fails: {kind: NothingEntered, code: unreachable}}
    - {call: submit, with: *pay, proxy: [{status: 503, code: queue_full}], fails: {kind: NothingEntered, code: queue_full}}
    - {call: submit, with: *pay, proxy: [{status: 429, code: account_busy}], fails: {kind: NothingEntered, code: account_busy}}
    - {call: submit, with: *pay, proxy: [{status: 408, code: body_timeout}], fails: {kind: NothingEntered, code: body_timeout}}

- name: a proxy's refusal proves nothing
  paid: 5
  steps:
    - call: submit
      with: *pay
      retry: 60
      proxy: [{forward: true, status: 403, body: <html>}]
      fails: &foreign {kind: OutcomeUnknown, code: not_tallystick}
      requests: 1
    - {call: submit, with: *pay, proxy: [{forward: true, status: 302, body: <html>}], fails: *foreign}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 302, code: moved}], fails: *foreign}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 400, body: <html>}], fails: *foreign}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 403, body: '{"code":"denied"}'}], fails: *foreign}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 499, body: <html>}], fails: *foreign}
    - {call: reverse, with: {id: absent}, proxy: [{status: 404, body: <html>}], fails: *foreign}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 429, body: <html>}], fails: &limited {kind: OutcomeUnknown, code: http_429}}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 429, code: rate_limited}], fails: *limited}
    - call: submit
      with: *pay
      retry: 60
      proxy: [{forward: true, status: 429, body: <html>}, {status: 401, code: key_unknown}]
      fails: {kind: OutcomeUnknown}

- name: responses that leave the outcome unknown
  paid: 5
  steps:
    - {call: submit, with: *pay, proxy: [{forward: true, status: 503, body: <html>}], fails: &unknown {kind: OutcomeUnknown, code: outcome_unknown}}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 503, code: upstream_reset}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 503, body: '{"code":503}'}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 503, body: '{"status":502,"code":"queue_full"}'}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 503, body: 'null'}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 502, code: queue_full}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 500, code: internal_error}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 504, code: outcome_unknown}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 408, body: <html>}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 200, body: <html>}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 200, body: '[]'}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 200, body: '[{}]'}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, status: 200, body: '{}'}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{forward: true, fault: close}], fails: *unknown, requests: 1}
    - {call: submit, with: *pay, proxy: [{forward: true, fault: cut}], fails: *unknown}
    - {call: submit, with: *pay, proxy: [{fault: stall}], timeout: 1, fails: *unknown}

- name: retries pay once
  paid: 11
  steps:
    - call: submit
      with: *pay
      retry: 60
      proxy: [{forward: true, fault: close}, {forward: true, status: 503, body: <html>}]
      returns: {rows: [{result: exists}]}
      requests: 3
    - call: submit
      with: {rows: [{id: t-2, amount: 6}]}
      retry: 60
      proxy: [{status: 503, code: no_leader}, {status: 429, body: <html>}]
      returns: {rows: [{result: created}]}
      requests: 3

- name: after a lost response, no refusal proves anything
  paid: 5
  steps:
    - {call: submit, with: *pay, retry: 60, proxy: [{forward: true, fault: close}, {status: 400, code: json_malformed}], fails: *unknown}
    - call: submit
      with: *pay
      retry: 60
      proxy: [{forward: true, status: 502, body: <html>}, {status: 503, code: queue_full}, {status: 401, code: key_unknown}]
      fails: *unknown
      requests: 3
    # The pause that the node asks for would end after the time for retries.
    - {call: submit, with: *pay, retry: 4, proxy: [{fault: close}, {status: 503, code: queue_full, retry_after: 5}], fails: *unknown}
    - {call: submit, with: *pay, retry: 4, proxy: [{status: 503, code: queue_full, retry_after: 5}], fails: {kind: NothingEntered}, requests: 1}

- name: only the ledger reports that a transfer does not exist
  steps:
    - {call: transfer, with: {id: t-1}, returns: null}
    - {call: account, with: {id: absent}, returns: null}
    - {call: transfer, with: {id: t-1}, proxy: [{status: 404, body: default backend}], fails: {code: not_tallystick}}
    - {call: transfer, with: {id: t-1}, proxy: [{status: 404, code: path_unknown}], fails: {code: path_unknown}}
    - {call: transfer, with: {id: t-1}, proxy: [{status: 504, body: <html>}], fails: {kind: NothingEntered, code: http_504}}
    - {call: account, with: {id: main}, retry: 60, proxy: [{status: 502, body: <html>}, {fault: close}], returns: {id: main}}

- name: a proxy's JSON is not the result of a read
  except: java
  steps:
    - {call: transfer, with: {id: t-1}, proxy: &empty [{status: 200, body: '{}'}], fails: &unread {kind: NothingEntered, code: not_tallystick}}
    - {call: account, with: {id: main}, proxy: *empty, fails: *unread}
    - {call: lookup_accounts, with: {ids: [main]}, proxy: *empty, fails: *unread}
    - {call: lookup_transfers, with: {ids: [t-1]}, proxy: [{status: 200, body: '{"results":[]}'}], fails: *unread}
    - {call: accounts, proxy: *empty, fails: *unread}
    - {call: transfers_of, with: {id: main}, proxy: *empty, fails: *unread}
    - {call: approvals, proxy: *empty, fails: *unread}
    - {call: changes, with: {take: 1}, proxy: [{status: 200, body: '{"changes":[]}'}], fails: *unread}

- name: wrong arguments are refused by name
  except: java
  paid: 0
  steps:
    - {call: submit, with: {rows: [{id: t-1, amount: 5}], bare: true}, fails: &invalid {kind: NothingEntered, code: value_invalid}, requests: 0}
    - {call: lookup_accounts, with: {ids: main}, fails: *invalid, requests: 0}
    - {call: submit, with: {rows: [{id: t-1, amount: 5, hold: null}]}, fails: {code: field_missing, field: timeout}, requests: 0}
    - {call: submit, with: {rows: [{id: t-1, amount: 5, ledger: ~}]}, fails: {code: field_missing, message: 'row 0, ledger: required'}}

- name: no option is ignored
  only: javascript
  steps:
    - {call: method, with: [changes, {cursor: start}], fails: {kind: NothingEntered, code: option_unknown, field: cursor}}
    - {call: method, with: [changes, start], fails: *invalid}
    - {call: method, with: [accounts, {limit: 1}], fails: {code: option_unknown, field: limit}}
    - {call: method, with: [holds, 17], fails: *invalid}
    - {call: method, with: [account, main, {time: '2026-01-01T00:00:00Z'}], fails: {code: option_unknown}, requests: 0}
    - {call: method, with: [createAccounts, {id: one, ledger: EUR, code: 1}], fails: *invalid, requests: 0}
    - {call: method, with: [reverse, t-1, {amount: 1}], fails: {code: field_missing, field: reversalId}, requests: 0}
    - {call: method, with: [reverse, t-1, {id: r-1}], fails: {code: option_unknown, field: id}, requests: 0}
    - {call: method, with: [reverse, t-1, 1], fails: *invalid, requests: 0}
    - {call: client, with: {retryFor: 0}, fails: {code: option_unknown, field: retryFor}}
    - call: method
      with: [submit, [{id: t-1, creditAccountId: shop, ledger: EUR, code: 1}]]
      fails: {code: field_missing, field: debitAccountId, message: 'row 0, debitAccountId: required'}

- name: TLS
  steps:
    - {call: create_ledger, with: &euro {code: EUR}, server: tls, tls: client, key: operator, returns: {code: EUR}}
    - {call: create_ledger, with: *euro, server: tls, tls: operator, key: none, returns: {code: EUR}}
    - {call: create_ledger, with: *euro, server: tls, key: operator, retry: 60, fails: {kind: NothingEntered, code: tls_not_trusted}}
    - {call: account, with: {id: main}, server: tls, tls: ca, key: operator, fails: {kind: NothingEntered}}

- name: a participant's client certificate replaces its signatures
  steps:
    - {call: create_ledger, with: *euro, server: tls, tls: operator, key: none, returns: {code: EUR}}
    - {call: create_accounts, with: {ids: [main, shop]}, server: tls, tls: maker, key: none, returns: {refused: null}}
    - {call: submit, with: &certified {rows: [{id: t-1, amount: 5}]}, server: tls, tls: maker, key: none, returns: {rows: [{result: created}]}}
    - {call: submit, with: *certified, server: tls, tls: client, returns: {rows: [{result: exists}]}}
    - {call: submit, with: {rows: [{id: many, amount: 1}], times: 1001}, server: tls, tls: maker, key: none, returns: {refused: null}}
    - {call: transfers_of, with: {id: shop}, server: tls, tls: maker, key: none, returns: {count: 1002}}
    - {call: reverse, with: {id: t-1}, server: tls, tls: maker, key: none, returns: {result: created}}
    - {call: submit, with: *certified, server: tls, tls: stranger, key: none, retry: 60, fails: {code: certificate_unknown}}
    - {call: submit, with: *certified, server: tls, tls: client, key: none, retry: 60, fails: {code: certificate_key_type}}

- name: lists page by themselves
  paid: 1001
  steps:
    - {call: submit, with: {rows: [{id: t, amount: 1}], times: 1001}, returns: {refused: null}}
    - {call: transfers_of, with: {id: shop}, retry: 60, proxy: [{forward: true}, {status: 502, body: <html>}], returns: {count: 1001}}
    - {call: accounts, returns: [{id: main}, {id: shop}, {id: vault}, {id: treasury}]}

- name: a refusal that a late copy overturns is an unknown outcome
  steps:
    - call: submit
      with: &escrow {rows: [{id: t-1, amount: 5, hold: 600, agent: agent}]}
      retry: 60
      proxy: &delayed [{keep: true, status: 504, body: <html>}]
      fails: &doubtful {kind: OutcomeUnknown, code: outcome_unknown, refusal: {result: agent_account_not_found}}
      requests: 2
    - {call: submit, with: *escrow, returns: {refused: {result: agent_account_not_found}}}
    - {call: states, with: *escrow, returns: [{state: not_found, final: false}]}
    - {call: create_accounts, with: {ids: [agent]}, returns: {refused: null}}
    - {before: late_copy, call: abandon, with: *escrow, returns: [{state: settled, final: true, settled: true}]}

- name: an abandoned id never settles
  steps:
    - {call: submit, with: *escrow, retry: 60, proxy: *delayed, fails: *doubtful}
    - {call: abandon, with: *escrow, proxy: [{forward: true, fault: close}], fails: *unknown}
    - {call: abandon, with: *escrow, returns: &abandoned [{id: t-1, state: abandoned, final: true, settled: false}]}
    - {call: create_accounts, with: {ids: [agent]}, returns: {refused: null}}
    - {before: late_copy, call: states, with: *escrow, returns: *abandoned}
    - {call: account, with: {id: main}, returns: {debits_pending: 0}}

- name: a refusal that uses up the id is final, and its record has not settled
  paid: 5
  steps:
    - call: submit
      with: {rows: [{id: t-1, amount: 5}, {id: t-2, credit: later, amount: 6}]}
      retry: 60
      proxy: *delayed
      returns: {refused: {result: credit_account_not_found}}
    - {call: create_accounts, with: {ids: [later]}, returns: {refused: null}}
    - {before: late_copy, call: transfer, with: {id: t-2}, returns: {settled: false}}
    - {call: lookup_transfers, with: {ids: [t-1, t-2]}, returns: [{settled: true}, {settled: false}]}
    - {call: transfers_of, with: {id: shop}, returns: [{settled: true}]}

- name: a late copy of a refused reversal pays nothing
  steps:
    - {call: create_accounts, with: {ids: [till], limited: true}, returns: {refused: null}}
    - call: submit
      with: {rows: [{id: sale/1, credit: till, amount: 9}, {id: emptied, debit: till, amount: 9}]}
      returns: {refused: null}
    - {call: reverse, with: &sale {id: sale/1}, retry: 60, proxy: *delayed, returns: {result: exceeds_credits}, requests: 2}
    - {call: submit, with: {rows: [{id: filled, credit: till, amount: 9}]}, returns: {refused: null}}
    - {before: late_copy, call: reversal_state, with: *sale, returns: {state: not_found}}
    - {call: abandon_reversal, with: *sale, returns: {state: abandoned, final: true}}
    - {call: account, with: {id: main}, returns: {credits_posted: 0}}
    - {call: reverse, with: *sale, proxy: [{decode: true}, {decode: true}, {decode: true}], returns: {result: created}}
    - {call: reverse, with: *sale, returns: {result: exists}}
    - {call: account, with: {id: main}, returns: {credits_posted: 9}}

- name: a transfer's reversals never exceed it
  steps:
    - {call: submit, with: {rows: [{id: sale/1, amount: 25}]}, returns: {refused: null}}
    - {call: reversal_state, with: &refund {id: sale/1, part: refund/1, amount: 10}, returns: {state: not_found}}
    - {call: reverse, with: *refund, retry: 60, proxy: [{forward: true, status: 504, body: <html>}], returns: {result: exists, amount: 10}}
    - {call: reversal_state, with: *refund, returns: {state: settled}}
    - {call: transfer, with: {id: sale/1}, returns: {reversed_amount: 10}}
    - {call: reverse, with: {id: sale/1, part: refund/1, amount: 11}, returns: {result: exists_with_different_amount}}
    - {call: reverse, with: {id: sale/1, part: refund/2, amount: 16}, fails: {kind: NothingEntered, code: reversal_exceeds_rest}}
    - {call: abandon_reversal, with: &given_up {id: sale/1, part: refund/3, amount: 5}, returns: {state: abandoned, final: true}}
    - {call: reverse, with: *given_up, returns: {result: id_already_failed}, requests: 1}
    - {call: reverse, with: {id: sale/1}, returns: {result: created, amount: 15}}
    - {call: reverse, with: {id: sale/1}, returns: {result: exists, amount: 15}}
    - {call: account, with: {id: main}, returns: {credits_posted: 25}}

- name: a late copy of a refused partial reversal pays nothing
  steps:
    - {call: create_accounts, with: {ids: [till], limited: true}, returns: {refused: null}}
    - call: submit
      with: {rows: [{id: sale/1, credit: till, amount: 25}, {id: emptied, debit: till, amount: 25}]}
      returns: {refused: null}
    - {call: reverse, with: *refund, retry: 60, proxy: *delayed, returns: {result: exceeds_credits}, requests: 2}
    - {call: submit, with: {rows: [{id: filled, credit: till, amount: 25}]}, returns: {refused: null}}
    - {before: late_copy, call: reversal_state, with: *refund, returns: {state: refused, final: true}}
    - {call: account, with: {id: main}, returns: {credits_posted: 0}}

- name: the rest is returned although partial reversals take its attempts
  steps:
    - {call: submit, with: {rows: [{id: sale/1, amount: 25}]}, returns: {refused: null}}
    - {call: reverse, with: *refund, returns: {result: created}}
    - {call: reverse, with: {id: sale/1, part: refund/2, amount: 10}, returns: {result: created}}
    - call: reverse
      with: {id: sale/1}
      proxy: [{forward: true}, {status: 200, body: '{"id":"1","attempt":2,"state":"not_found","final":false}'}]
      returns: {result: created, amount: 5}
      requests: 5

- name: the state of a waiting transfer is read, and abandoning ends its request
  paid: 0
  steps:
    - {call: states, with: *guarded, returns: [{state: not_found}]}
    - {call: submit, with: *guarded, returns: {waiting: t-1}}
    - {call: states, with: *guarded, returns: [{state: waiting, final: false}]}
    - {call: abandon, with: *guarded, returns: *abandoned}
    - {call: states, with: *guarded, returns: *abandoned}

- name: the change feed starts now, and repeats a change whose handler failed
  steps:
    - {call: submit, with: *pay, returns: {refused: null}}
    - {call: changes_from_now, with: {rows: [{id: t-2, amount: 2}, {id: t-3, amount: 3}]}, returns: [{name: t-2}, {name: t-3}]}

- name: an empty argument is not an omitted one
  steps:
    - {call: holds, with: {id: ''}, fails: &no-account {kind: NothingEntered, code: value_invalid, field: account}, requests: 0}
    - {call: escrows, with: {id: ''}, fails: *no-account, requests: 0}
    - {call: submit, with: {rows: [{id: t-1, amount: 5, hold: 600, agent: ''}]}, fails: {kind: NothingEntered, field: agent}}
    - {call: submit, with: {rows: [{id: t-1, amount: 5, hold: 600, condition: ''}]}, fails: {kind: NothingEntered, field: condition}}

- name: a missing argument is not an omitted one, and flags may be a number
  except: java
  paid: 11
  steps:
    - {call: holds, with: {}, fails: *no-account, requests: 0}
    - {call: escrows, with: {id: null}, fails: *no-account, requests: 0}
    - {call: minor_units, with: {text: '12'}, fails: {code: value_invalid, field: scale}}
    - {call: submit, with: {rows: [{id: t-1, amount: 5, flags: 1}, {id: t-2, amount: 6, flags: 0}]}, returns: {refused: null}}
    - {call: submit, with: {rows: [{id: t-3, amount: 5, flags: 1, hold: 600}]}, fails: *invalid, requests: 0}

- name: concurrent calls share a request, even with the same id
  except: java
  paid: 11
  steps:
    - call: together
      with:
        calls:
          - {rows: [{id: t-1, amount: 5}]}
          - {rows: [{id: t-1, amount: 5}]}
          - {rows: [{id: t-1, amount: 7}]}
          - {rows: [{id: t-2, credit: absent, amount: 100}]}
          - {rows: [{id: t-3, float: 12.0}]}
          - {rows: [{id: t-4, amount: 6}]}
      returns:
        - &created {returns: {rows: [{result: created}], refused: null, waiting: null}}
        - &exists {returns: {rows: [{result: exists}], refused: null}}
        - {returns: {refused: {id: t-1, result: exists_with_different_amount}}}
        - {returns: {refused: {id: t-2, result: credit_account_not_found}}}
        - {fails: {kind: NothingEntered, code: amount_malformed}}
        - {returns: {rows: [{id: t-4, result: created}], refused: null}}
      requests: 1

- name: an invalid row or an open chain affects no other combined call
  except: java
  paid: 63
  steps:
    - call: together
      with:
        calls:
          - {rows: [{id: open-1, amount: 100, flags: [linked]}]}
          - {rows: [{id: t-1, amount: 1}]}
          - {rows: [{id: open-2, amount: 100, flags: 1}]}
          - {rows: [{id: t-2, amount: 2}]}
          - {rows: [{id: bell, amount: 100, note: "\a"}]}
          - {rows: [{id: francs, amount: 100, ledger: CHF}]}
          - {rows: [{id: t-3, amount: 4}]}
          - {rows: [{id: misspelt, amount: 100, flags: [Linked]}]}
          - {rows: [{id: t-4, amount: 8}]}
          - {chain: true, rows: [{id: c-1, amount: 16}, {id: c-2, amount: 32}]}
      returns:
        - &open {returns: {refused: {result: linked_event_chain_open}}}
        - *created
        - *open
        - *created
        - {fails: {kind: NothingEntered, code: note_malformed, row: 0}}
        - {fails: {kind: NothingEntered, code: ledger_unknown, row: 0}}
        - *created
        - {fails: {kind: NothingEntered, field: flags, row: 0}}
        - *created
        - {returns: {rows: [{result: created}, {result: created}]}}

- name: a combined debit of a guarded account is resent alone
  except: java
  paid: 11
  steps:
    - call: together
      with: {calls: [*guarded, {rows: [{id: t-2, amount: 6}]}]}
      returns: [{returns: {rows: [{result: waiting}], waiting: t-1}}, *created]
      requests: 2
    - {call: approve, key: approver, returns: {state: settled}}
    - {call: together, with: {calls: [*guarded, {rows: [{id: t-2, amount: 6}]}]}, returns: [*exists, *exists]}

- name: each combined call has its own unknown outcome
  except: java
  paid: 6
  steps:
    - call: together
      with: {calls: [{rows: [{id: t-2, amount: 6}]}, *escrow, {rows: [{id: t-3, debit: vault, amount: 7}]}]}
      retry: 60
      proxy: *delayed
      returns: [*created, {fails: {<<: *doubtful, row: 0}}, {returns: {waiting: t-3}}]
      requests: 3
    - {call: create_accounts, with: {ids: [agent]}, returns: {refused: null}}
    - {before: late_copy, call: states, with: *escrow, returns: [{state: settled}]}

- name: a lost response leaves doubt on the parts of a combined request
  except: java
  paid: 6
  steps:
    - call: together
      with: {calls: [{rows: [{id: t-2, amount: 6}]}, *escrow, {rows: [{id: francs, amount: 7, ledger: CHF}]}]}
      retry: 60
      proxy: [{fault: close}]
      returns: [*created, {fails: *doubtful}, {fails: *unknown}]
      requests: 5

- name: a failure of the whole request reaches every combined call
  except: java
  paid: 11
  steps:
    - call: together
      with: &two {calls: [*pay, {rows: [{id: t-2, amount: 6}]}]}
      key: stranger
      returns: [&no-key {fails: {kind: NothingEntered, code: key_unknown}}, *no-key]
      requests: 1
    - {call: together, with: *two, proxy: [{forward: true, fault: close}], returns: [{fails: *unknown}, {fails: *unknown}], requests: 1}
    - {call: together, with: *two, proxy: [{status: 400, body: <html>}], returns: [{fails: *foreign}, {fails: *foreign}], requests: 1}

- name: a base URL may have a path
  paid: 5
  steps:
    - {call: submit, with: *pay, server: prefixed, returns: {rows: [{result: created}]}, requests: 1}
    - {call: transfer, with: {id: t-1}, server: prefixed, returns: {amount: 5}}

# With several URLs, the first request to each node reads its identity.
- name: a client moves on from a dead or stalled node
  paid: 11
  steps:
    - {call: submit, with: *pay, server: [nowhere, proxy], returns: {rows: [{result: created}]}, requests: 2}
    - {call: submit, with: *pay, same_client: true, returns: {rows: [{result: exists}]}, requests: 1}
    - {call: account, with: {id: main}, server: &both [proxy, prefixed], timeout: 2, retry: 60, proxy: [{fault: stall}], returns: {id: main}}
    - call: submit
      with: {rows: [{id: t-2, amount: 6}]}
      server: *both
      retry: 60
      proxy: [{forward: true}, {forward: true, fault: close}]
      returns: {rows: [{result: exists}]}
      requests: 4
    - call: submit
      with: {rows: [{id: t-3, amount: 5, hold: 600, agent: absent}]}
      server: *both
      retry: 60
      proxy: [{forward: true}, {fault: close}]
      fails: *doubtful
    - {call: submit, with: *pay, server: *both, retry: 60, proxy: [{forward: true}, {status: 429, code: queue_full}], returns: {}, requests: 3}
    - {call: submit, with: *pay, server: *both, retry: 60, key: stranger, fails: {kind: NothingEntered, code: key_unknown}, requests: 2}

- name: a client leaves a silent node long before its timeout
  paid: 5
  steps:
    - &silent
      call: submit
      with: *pay
      server: *both
      retry: 60
      readiness: silent
      proxy: [{forward: true}, {forward: true, fault: stall}]
      returns: {rows: [{result: exists}]}
      requests: 4
      within: 15
    - {<<: *silent, call: account, with: {id: shop}, retry: 0, readiness: not_ready, proxy: [{forward: true}, {forward: true, fault: freeze}], returns: {credits_posted: 5}}
    - {call: submit, with: {rows: [{id: t-2, amount: 5, hold: 600, agent: absent}]}, server: *both, retry: 60, readiness: not_ready, proxy: [{forward: true}, {fault: stall}], fails: *doubtful, within: 15}

- name: a slow request stays with a ready node, and a declared outage is left without a pause
  paid: 5
  steps:
    - {call: submit, with: *pay, server: *both, proxy: [{forward: true}, {forward: true, fault: until_probed}], returns: {rows: [{result: created}]}, requests: 2}
    - {call: submit, with: *pay, same_client: true, proxy: [{status: 503, code: policy_unavailable, retry_after: 5}], returns: {rows: [{result: exists}]}, requests: 3}

- name: a client never moves to another cluster, a lower epoch or a drill
  paid: 0
  steps:
    - &returning
      call: account
      with: {id: main}
      server: *both
      retry: 60
      proxy:
        - &home {status: 200, body: '{"cluster_id":"a","epoch":1000,"drill":false}'}
        - &down {status: 502, body: <html>}
        - {status: 200, body: '{"cluster_id":"b","epoch":1000,"drill":false}'}
        - *home
      returns: {id: main}
      requests: 5
    - {<<: *returning, proxy: [*home, *down, {status: 200, body: '{"cluster_id":"a","epoch":1,"drill":false}'}, *home]}
    - {<<: *returning, proxy: [*home, *down, &drill {status: 200, body: '{"cluster_id":"a","epoch":2000,"drill":true}'}, *home]}
    - {<<: *returning, proxy: [*home, *down, {status: 404, code: path_unknown}, *home]}
    - {<<: *returning, proxy: [*home, *down, {status: 200, body: '{"cluster_id":"a","epoch":2000,"drill":false}'}], requests: 4}
    - {call: submit, with: *pay, server: *both, proxy: [*drill, *drill], fails: {kind: NothingEntered, code: ledger_differs}, requests: 2}

- name: a cluster loses its leader
  steps:
    - {call: create_ledger, with: *euro, server: cluster, key: none, retry: 60, returns: {code: EUR}}
    - {call: create_accounts, with: {ids: [main, shop]}, same_client: true, returns: {refused: null}}
    - {call: submit, with: *pay, same_client: true, returns: {refused: null}}
    - {before: leader_stops, call: submit, with: {rows: [{id: t-2, amount: 6}]}, same_client: true, returns: {refused: null}}
    - {call: submit, with: *pay, same_client: true, returns: {rows: [{result: exists}]}}
    - {call: account, with: {id: shop}, same_client: true, returns: {credits_posted: 11}}
