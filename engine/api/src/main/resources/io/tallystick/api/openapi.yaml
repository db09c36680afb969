openapi: 3.1.0
info:
  title: Tallystick settlement engine
  version: 0.8.0
  summary: Ledgers, accounts, transfers and the hash-linked batches that settled them.
  description: |
    Amounts are whole minor units from 0 to 9223372036854775807. Responses contain them as strings of digits; requests
    may also use integers, but never decimals or floats. Ids are numbers, UUIDs, names (`customer:1`), or `0x` and 32
    hex digits. Times are nanoseconds since 1970 as strings of digits; queries also accept RFC 3339.

    A submission that was processed gets 200, with a result for each row. After 500, 504, or a 5xx
    without a `code` (such as from a proxy), its outcome is unknown. Any other response means that
    nothing of it has entered the log. Sending the same body with the same ids again is always safe.

    Refusals are problem documents (RFC 9457) with a stable `code`. docs/reference/errors.md lists the codes.

    Later releases may add fields to answers, and values to an `x-extensible-enum`. Requests take the
    fields that stand here, and no others.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: http://127.0.0.1:8080
    description: The development profile, on the loopback interface and without authentication.
security:
  - {}
  - httpSignature: []
  - clientCertificate: []
tags:
  - name: settling
    description: Ledgers, accounts and transfers.
  - name: participants
    description: Participants and their keys.
  - name: reading
    description: Queries of settled data. They follow a read barrier, so they include everything acknowledged before.
  - name: batches
    description: Batches, in the order in which they settled, with their hashes.
  - name: log
    description: Signed checkpoints, against which anyone can verify the ledger.
  - name: node
    description: Status and health of the node.
  - name: cluster
    description: The group's members, and changes to them.
paths:
  /v1/ledgers:
    post:
      operationId: createLedgers
      tags: [settling]
      summary: Declares up to 8,190 ledgers.
      description: |
        For an ISO 4217 code, the number and the usual scale are known. Any other asset needs `id` and `scale`, and must
        not use an ISO 4217 number.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/NewLedger'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/NewLedger'}
            examples:
              currency:
                summary: An ISO 4217 currency
                value: {code: EUR, scale: 2}
              asset:
                summary: Another asset
                value: {code: POINTS, id: 10001, scale: 0}
      responses:
        '200':
          description: The result of each row. The response is an object if the request was one, otherwise an array.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/TallystickHeight'}
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/LedgerAnswer'
                  - type: array
                    items: {$ref: '#/components/schemas/LedgerAnswer'}
              examples:
                created:
                  value: {code: EUR, id: '978', scale: 2, result: created, timestamp: '1790000000000000001'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: listLedgers
      tags: [reading]
      summary: All ledgers with their totals.
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: All ledgers, sorted by number. In each, debits equal credits, both posted and pending.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ledgers'}
              examples:
                one:
                  value:
                    ledgers:
                      - code: EUR
                        id: '978'
                        scale: 2
                        accounts: 2
                        debits_pending: '0'
                        debits_posted: '1250'
                        credits_pending: '0'
                        credits_posted: '1250'
                        timestamp: '1790000000000000001'
                        time: '2026-09-21T14:13:20.000000001Z'
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/discarded:
    get:
      operationId: listDiscarded
      tags: [reading]
      summary: The programs' pay-outs from the caller's own accounts that recoveries have discarded, oldest first.
      description: Only the node whose folder was recovered has the list.
      parameters:
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
      responses:
        '200':
          description: A page of transfers that are no longer on the ledger.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DiscardedPage'}
              examples:
                none:
                  value: {epochs: [1000], transfers: []}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/participants:
    post:
      operationId: changeParticipants
      tags: [participants]
      summary: Creates participants (version 1) or changes them (next version). For operators.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/NewParticipant'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/NewParticipant'}
            examples:
              bank:
                value: {code: bank-a, name: Bank A, roles: [submit, read, admin], recovery_quorum: 2}
      responses:
        '200':
          description: The result of each row. The response is an object if the request was one, otherwise an array.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/TallystickHeight'}
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/ParticipantAnswer'
                  - type: array
                    items: {$ref: '#/components/schemas/ParticipantAnswer'}
              examples:
                created:
                  value: {code: bank-a, result: created, timestamp: '1790000000000000001'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: listParticipants
      tags: [participants]
      summary: Operators and auditors see all participants, others only their own.
      parameters:
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page, in order of creation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ParticipantPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/participants/{code}:
    get:
      operationId: getParticipant
      tags: [participants]
      summary: A participant with its keys.
      parameters:
        - $ref: '#/components/parameters/ParticipantCode'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The participant.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ParticipantWithKeys'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/participants/{code}/keys:
    get:
      operationId: listKeys
      tags: [participants]
      summary: All keys that a participant ever had, newest first.
      parameters:
        - $ref: '#/components/parameters/ParticipantCode'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Keys'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: changeKeys
      tags: [participants]
      summary: Adds, rotates, revokes or recovers keys.
      description: |
        For administrators of the participant and for operators. A recovery requires the signatures of as many officers
        as the participant's `recovery_quorum`; docs/operate/security/signed-requests.md describes what they sign.
      parameters:
        - $ref: '#/components/parameters/ParticipantCode'
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/KeyChange'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/KeyChange'}
            examples:
              add:
                value: {public_key: 'JrQLj5P/89iXES9+vFgrIy29clF9CC/oPPsw3c5D0bs=', roles: [submit, read]}
              revoke:
                value: {action: revoke, id: '7532bb0ecd5f7e3af54caa15c43253cf'}
      responses:
        '200':
          description: The result of each row. The response is an object if the request was one, otherwise an array.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/TallystickHeight'}
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/RowAnswer'
                  - type: array
                    items: {$ref: '#/components/schemas/RowAnswer'}
              examples:
                added:
                  value: {id: '7532bb0ecd5f7e3af54caa15c43253cf', result: created, timestamp: '1790000000000000001'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts:
    post:
      operationId: createAccounts
      tags: [settling]
      summary: Creates up to 8,190 accounts.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/NewAccount'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/NewAccount'}
            examples:
              one:
                value:
                  - {id: 'customer:1', ledger: EUR, code: 100, flags: [credits_must_not_exceed_debits]}
      responses:
        '200':
          description: The result of each row, in order.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/TallystickHeight'}
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/RowAnswer'
                  - type: array
                    items: {$ref: '#/components/schemas/RowAnswer'}
              examples:
                one:
                  value:
                    - {id: 'customer:1', result: created, timestamp: '1790000000000000002'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: listAccounts
      tags: [reading]
      summary: Accounts that match all conditions, oldest first.
      parameters:
        - $ref: '#/components/parameters/Ledger'
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/UserData128'
        - $ref: '#/components/parameters/UserData64'
        - $ref: '#/components/parameters/UserData32'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
        - name: name_prefix
          in: query
          description: Start of the account's name, case-sensitive. It may begin with the scope, as in `@bank-a/ma`.
          schema: {type: string, minLength: 1, maxLength: 64}
        - name: guarded
          in: query
          description: Only accounts with the flag `guarded`.
          schema: {type: boolean, default: false}
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/restrictions:
    post:
      operationId: restrictAccounts
      tags: [settling]
      summary: Restricts up to 8,190 existing accounts.
      description: |
        From then on, only an account's owner and operators can credit it. This cannot be undone. The results are
        `created`, `exists` (already restricted), `account_not_found` and `account_not_owned`.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/Restriction'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/Restriction'}
            examples:
              one:
                value:
                  - {id: 'customer:1'}
      responses:
        '200':
          description: The result of each row, in order.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/TallystickHeight'}
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/RowAnswer'
                  - type: array
                    items: {$ref: '#/components/schemas/RowAnswer'}
              examples:
                one:
                  value:
                    - {id: 'customer:1', result: created, timestamp: '1790000000000000002'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/balances:
    post:
      operationId: readBalances
      tags: [reading]
      summary: Balances of up to 1,000 accounts at the same point in time.
      description: |
        Changes nothing. The balances are consistent: each transfer is included in all of them or in none. Accounts
        without the flag `history` only provide current and recent balances (`history_not_kept`).
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [ids]
              properties:
                at:
                  description: Nanoseconds since 1970, or RFC 3339. Defaults to now.
                  type: [string, integer, 'null']
                ids:
                  type: array
                  minItems: 1
                  maxItems: 1000
                  items: {type: [string, integer]}
            examples:
              two:
                value: {at: '2026-09-21T14:13:20Z', ids: ['customer:1', 'nostro:YZ']}
      responses:
        '200':
          description: The balances in the order of `ids`.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BalanceSheet'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/{id}:
    get:
      operationId: getAccount
      tags: [reading]
      summary: An account, now or at an earlier time.
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - name: at
          in: query
          description: |
            The balances, and whether the account was closed, after everything that settled up to this time. Accounts
            without the flag `history` only provide recent balances (`history_not_kept`).
          schema: {type: string}
          examples:
            time: {value: '2026-09-21T14:13:20Z'}
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The account.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
              examples:
                one:
                  value:
                    id: 'customer:1'
                    internal_id: '0x1f0d51a5d5b8f0d6a8f7f6c3c1f2a3b4'
                    owner: null
                    ledger: EUR
                    code: 100
                    flags: [credits_must_not_exceed_debits]
                    debits_pending: '0'
                    debits_posted: '1250'
                    credits_pending: '0'
                    credits_posted: '0'
                    user_data_128: '0'
                    user_data_64: '0'
                    user_data_32: 0
                    timestamp: '1790000000000000002'
                    time: '2026-09-21T14:13:20.000000002Z'
                    height: 3
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/{id}/transfers:
    get:
      operationId: listAccountTransfers
      tags: [reading]
      summary: An account's transfers, newest first.
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/From'
        - $ref: '#/components/parameters/To'
        - $ref: '#/components/parameters/Side'
        - $ref: '#/components/parameters/AmountMin'
        - $ref: '#/components/parameters/AmountMax'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/{id}/balances:
    get:
      operationId: listAccountBalances
      tags: [reading]
      summary: An account's balances after each of its transfers, newest first.
      description: Only accounts with the flag `history` keep them.
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/From'
        - $ref: '#/components/parameters/To'
        - $ref: '#/components/parameters/Side'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BalancePage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/{id}/policy:
    get:
      operationId: getPolicy
      tags: [settling]
      summary: |
        A guarded account's policy, the node of its actor, the usage of its windows, and requests waiting for approval.
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The account's state, from its actor.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GuardedAccount'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: setPolicy
      tags: [settling]
      summary: Sets a guarded account's policy, or proposes it (202) if the change requires approvals.
      description: |
        `version` is required: the version to replace, 0 for the first policy. Other omitted fields mean no limit.
        docs/operate/security/approvals.md describes them.
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
            examples:
              limits:
                value: {version: 0, transfer_max: '100000', windows: [{seconds: 86400, amount_max: '500000', count_max: 20}]}
      responses:
        '200':
          description: The policy is set.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GuardedAccount'}
        '202':
          description: The change is waiting for approvals.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Waiting'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/{id}/approvals:
    get:
      operationId: listApprovals
      tags: [settling]
      summary: Requests waiting for approval at a guarded account, oldest first.
      description: |
        Each contains the `statement` that approvers sign. A page may contain fewer than `limit`.
      parameters:
        - name: state
          in: query
          description: With `ended`, the page lists the account's latest past requests in `ended`, newest first.
          schema: {type: string, enum: [waiting, ended], default: waiting}
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/Approver'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WaitingPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/approvals:
    get:
      operationId: listAllApprovals
      tags: [settling]
      summary: Requests waiting for approval, account by account.
      description: |
        Includes all accounts that the sender may see, and requests at other accounts that the sender's own key can
        approve. For each account, `accounts` contains the first 100 requests, with a `cursor` for the account's own
        list if there are more. `unanswered` lists accounts whose actor did not respond in time; query them again.
        `others_unanswered` is true if accounts that the sender may not see did not respond. `limit` counts accounts,
        sorted by id. A page may contain fewer accounts than `limit`, or none, and still have a `cursor`.
      parameters:
        - $ref: '#/components/parameters/Approver'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WaitingAccounts'}
        '400': {$ref: '#/components/responses/Invalid'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/{id}/approvals/{what}:
    post:
      operationId: approve
      tags: [settling]
      summary: Approves a waiting transfer, chain or policy change.
      description: |
        The key signs the `statement` from the list of waiting requests. The response is 202 while more approvals are
        needed, for a chain possibly at other accounts, and 200 with the result of the transfer or chain once it is
        decided.
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - name: what
          in: path
          required: true
          description: Id of the transfer, or of the waiting chain or policy change.
          schema: {type: string}
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
            examples:
              approval:
                value: {key: '7532bb0ecd5f7e3af54caa15c43253cf', signature: 'base64'}
      responses:
        '200':
          description: The result of the transfer or chain, or the account with its new policy.
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/Approved'
                  - $ref: '#/components/schemas/GuardedAccount'
        '202':
          description: The approval counts, but more are needed; for a chain possibly at other accounts.
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/Waiting'
                  - $ref: '#/components/schemas/WaitingChain'
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/{id}/declines/{what}:
    post:
      operationId: decline
      tags: [settling]
      summary: Ends a waiting transfer, chain or policy change for good.
      description: |
        One of the policy's approvers signs `tallystick decline`, a line feed, and the request's `statement`. Sending
        the request again then gets 422 `request_declined`. The body may give a `reason` of up to 200 characters, which
        the list of past requests shows.
      parameters:
        - $ref: '#/components/parameters/AccountId'
        - $ref: '#/components/parameters/IdInQuery'
        - name: what
          in: path
          required: true
          description: Id of the transfer, or of the waiting chain or policy change.
          schema: {type: string}
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
            examples:
              decline:
                value: {key: '7532bb0ecd5f7e3af54caa15c43253cf', signature: 'base64'}
      responses:
        '200':
          description: The request is declined, by this or an earlier decline.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Declined'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/escrows:
    get:
      operationId: listEscrows
      tags: [reading]
      summary: Open escrows of which the sender is payer, payee or agent, newest first.
      parameters:
        - $ref: '#/components/parameters/Ledger'
        - name: account
          in: query
          description: The account of the payer, the payee or the agent.
          schema: {type: string}
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EscrowPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/holds:
    get:
      operationId: listHolds
      tags: [reading]
      summary: Open holds, including escrows, of which the sender is payer, payee or agent, newest first.
      parameters:
        - $ref: '#/components/parameters/Ledger'
        - name: account
          in: query
          description: The account of the payer, the payee or the agent.
          schema: {type: string}
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HoldPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/refusals:
    get:
      operationId: listRefusals
      tags: [reading]
      summary: Transfers whose refusal used up their id, newest first.
      description: >-
        A refusal is visible to its submitter, and to the owner and the registrar of its debit account. Refusals have no
        index: a page reads at most 131,072 records, so it may be empty and still have a cursor. Narrow it with `from` and `to`.
      parameters:
        - name: account
          in: query
          description: The debit account.
          schema: {type: string}
        - $ref: '#/components/parameters/From'
        - $ref: '#/components/parameters/To'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefusalPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/accounts/holds:
    post:
      operationId: listHoldsOfAccounts
      tags: [reading]
      summary: Open holds of up to 8,190 accounts, newest first.
      description: |
        Changes nothing. Lists each hold once that has one of the accounts as payer, payee or agent.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [ids]
              properties:
                ids:
                  type: array
                  minItems: 1
                  maxItems: 8190
                  items: {type: [string, integer]}
                limit: {type: [integer, 'null'], minimum: 1, maximum: 8190, description: Defaults to 8190.}
                cursor: {type: [string, 'null']}
            examples:
              two:
                value: {ids: ['customer:1', 'nostro:YZ']}
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HoldPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/accounts/lookup:
    post:
      operationId: lookUpAccounts
      tags: [reading]
      summary: Up to 8,190 accounts by id.
      description: |
        Changes nothing. All accounts are read after the same batch.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [ids]
              properties:
                ids:
                  type: array
                  minItems: 1
                  maxItems: 8190
                  items: {type: [string, integer]}
            examples:
              two:
                value: {ids: ['customer:1', 'nostro:YZ']}
      responses:
        '200':
          description: One result for each id, in order.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountLookup'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/accounts/transfers:
    post:
      operationId: readLatestTransfers
      tags: [reading]
      summary: The latest transfers of up to 8,190 accounts.
      description: |
        Changes nothing. Once the response has 16,380 transfers it takes no further account: ask again for the rest.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [ids]
              properties:
                ids:
                  type: array
                  minItems: 1
                  maxItems: 8190
                  items: {type: [string, integer]}
                from:
                  description: Nanoseconds since 1970, or RFC 3339; inclusive.
                  type: [string, integer, 'null']
                limit: {type: [integer, 'null'], minimum: 1, maximum: 1000, description: For each account. Defaults to 10.}
            examples:
              two:
                value: {ids: ['customer:1', 'nostro:YZ'], limit: 5}
      responses:
        '200':
          description: Results for the first ids, in order; at least one.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HistoryLookup'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/transfers/lookup:
    post:
      operationId: lookUpTransfers
      tags: [reading]
      summary: Up to 8,190 transfers by id.
      description: |
        Changes nothing. Each transfer is as in `GET /v1/transfers/{id}`.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [ids]
              properties:
                ids:
                  type: array
                  minItems: 1
                  maxItems: 8190
                  items: {type: [string, integer]}
            examples:
              two:
                value: {ids: ['t-1', 't-2']}
      responses:
        '200':
          description: One result for each id, in order.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferLookup'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/transfers:
    post:
      operationId: createTransfers
      tags: [settling]
      summary: Settles up to 8,190 transfers, all in the same batch.
      description: |
        A request with a single linked chain may debit several guarded accounts. Each account's policy must allow it;
        otherwise the response names the refused row (422 policy_refused). A single transfer from a guarded account, or
        such a chain, may return 202: it is waiting for approvals (docs/operate/security/approvals.md). JSON responses contain
        every row, in order. The binary form accepts the 128-byte records of docs/build/http.md, with or without
        notes, and only returns rows with a result other than `created`. With `Accept:
        application/vnd.tallystick.detailed-results`, it also returns every row's timestamp and the amounts of posts and
        balancing transfers.
      parameters:
        - name: balances
          in: query
          description: Whether to add both accounts' balances to each created row (JSON only).
          schema: {type: boolean, default: false}
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/NewTransfer'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/NewTransfer'}
            examples:
              payment:
                value:
                  - id: t-1
                    debit_account_id: 'customer:1'
                    credit_account_id: 'nostro:YZ'
                    amount: '1250'
                    ledger: EUR
                    code: 1
              post:
                summary: Posts the full amount of a pending transfer
                value:
                  - {id: t-3, pending_id: t-2, flags: [post_pending_transfer]}
          application/vnd.tallystick.transfers:
            schema: {type: string, format: binary}
          application/vnd.tallystick.annotated-transfers:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The result of each row.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/TallystickHeight'}
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/RowAnswer'
                  - type: array
                    items: {$ref: '#/components/schemas/RowAnswer'}
              examples:
                created:
                  value:
                    - {id: t-1, result: created, timestamp: '1790000000000000004'}
            application/vnd.tallystick.results:
              schema: {type: string, format: binary}
            application/vnd.tallystick.detailed-results:
              schema: {type: string, format: binary}
        '202':
          description: The transfer or chain is waiting for approvals. This also applies to binary requests.
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/Waiting'
                  - $ref: '#/components/schemas/WaitingChain'
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/TooSlow'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: listTransfers
      tags: [reading]
      summary: Transfers that match all conditions, newest first. Posts and voids also match by inherited values.
      parameters:
        - $ref: '#/components/parameters/Ledger'
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/UserData128'
        - $ref: '#/components/parameters/UserData64'
        - $ref: '#/components/parameters/UserData32'
        - $ref: '#/components/parameters/Submitter'
        - $ref: '#/components/parameters/SubmittingKey'
        - $ref: '#/components/parameters/From'
        - $ref: '#/components/parameters/To'
        - $ref: '#/components/parameters/AmountMin'
        - $ref: '#/components/parameters/AmountMax'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/state:
    post:
      operationId: getTransferStates
      tags: [settling]
      summary: What became of transfers that were submitted earlier.
      description: Changes nothing, and never opens a request for approvals. Requires the role `submit`.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        description: The rows exactly as they were submitted.
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/NewTransfer'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/NewTransfer'}
            examples:
              payment:
                value:
                  - id: t-1
                    debit_account_id: 'customer:1'
                    credit_account_id: 'nostro:YZ'
                    amount: '1250'
                    ledger: EUR
                    code: 1
      responses:
        '200':
          description: The state of each row, in order; a single object for a single object.
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/TransferState'
                  - type: array
                    items: {$ref: '#/components/schemas/TransferState'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/abandon:
    post:
      operationId: abandonTransfers
      tags: [settling]
      summary: Uses up the ids of transfers that have not settled, so that no copy of them can.
      description: |
        Decides all rows at one point of the order, and ends their request for approvals. Can be repeated. A row
        whose `final` is false was not abandoned.
      parameters:
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        description: The rows exactly as they were submitted.
        content:
          application/json:
            schema:
              oneOf:
                - $ref: '#/components/schemas/NewTransfer'
                - type: array
                  minItems: 1
                  maxItems: 8190
                  items: {$ref: '#/components/schemas/NewTransfer'}
            examples:
              payment:
                value:
                  - id: t-1
                    debit_account_id: 'customer:1'
                    credit_account_id: 'nostro:YZ'
                    amount: '1250'
                    ledger: EUR
                    code: 1
      responses:
        '200':
          description: The state of each row, in order; a single object for a single object.
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/TransferState'
                  - type: array
                    items: {$ref: '#/components/schemas/TransferState'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/{id}:
    get:
      operationId: getTransfer
      tags: [reading]
      summary: A transfer that settled, or was refused and used up its id.
      parameters:
        - $ref: '#/components/parameters/TransferId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The transfer.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Record'}
              examples:
                one:
                  value:
                    type: transfer_created
                    id: '0x8d2a1b8e7f7e3f10a2b1c0d9e8f70615'
                    result: created
                    debit_account_id: 'customer:1'
                    credit_account_id: 'nostro:YZ'
                    amount: '1250'
                    requested_amount: '1250'
                    ledger: EUR
                    code: 1
                    flags: []
                    pending_id: null
                    timeout: 0
                    user_data_128: '0'
                    user_data_64: '0'
                    user_data_32: 0
                    timestamp: '1790000000000000004'
                    time: '2026-09-21T14:13:20.000000004Z'
                    number: 3
                    height: 3
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/{id}/reverse:
    post:
      operationId: reverseTransfer
      tags: [settling]
      summary: Reverses a part of a transfer, or all that is left.
      description: |
        Creates an opposite transfer. A transfer's reversals never exceed it (422 `reversal_exceeds_rest`), and the
        64th must return all that is left (422 `reversals_too_many`).

        With `reversal_id` and `amount`, it returns that part. The id works as that of any transfer.

        Without them, it returns the rest. Its id is derived from the original's and is the same for every caller, so
        repeated requests return `exists`. A refusal or a partial reversal can use up the id of an attempt. Without
        `attempt`, the next request then makes a new one, even if it is a late copy. With `attempt`, it returns
        `id_already_failed`. An attempt is accepted only if all earlier ones are used up; otherwise 409
        `reversal_attempt_invalid`.
      parameters:
        - $ref: '#/components/parameters/TransferId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                attempt: {type: [integer, 'null'], minimum: 1, maximum: 999999999}
                reversal_id:
                  type: [string, integer]
                  description: Your own id for a partial reversal. Requires `amount`, and excludes `attempt`.
                amount: {type: [string, integer], description: 'The part, in minor units, from 1.'}
      responses:
        '200':
          description: The result of the reversal.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reversal'}
        '202':
          description: The reversal is waiting for approvals.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Waiting'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/{id}/reversal:
    get:
      operationId: getReversalState
      tags: [settling]
      summary: The state of a partial reversal, or of an attempt to reverse the rest.
      description: Requires the role `submit`. A caller that cannot reverse the transfer sees only a settled attempt.
      parameters:
        - $ref: '#/components/parameters/TransferId'
        - $ref: '#/components/parameters/IdInQuery'
        - name: attempt
          in: query
          description: Defaults to the first attempt that is not used up.
          schema: {type: integer, minimum: 1, maximum: 999999999}
        - name: reversal_id
          in: query
          description: The id of a partial reversal. Requires `amount`, and excludes `attempt`.
          schema: {type: string}
        - name: amount
          in: query
          description: The amount of that partial reversal, in minor units.
          schema: {type: string}
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The state of the attempt.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferState'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/{id}/reversal/abandon:
    post:
      operationId: abandonReversal
      tags: [settling]
      summary: Uses up the id of a partial reversal, or an attempt to reverse the rest, unless it has settled.
      parameters:
        - $ref: '#/components/parameters/TransferId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/RequestTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              description: Requires `attempt`, or `reversal_id` and `amount`.
              properties:
                attempt: {type: integer, minimum: 1, maximum: 999999999}
                reversal_id:
                  type: [string, integer]
                  description: Your own id for a partial reversal. Requires `amount`, and excludes `attempt`.
                amount: {type: [string, integer], description: 'The part, in minor units, from 1.'}
            examples:
              first:
                value: {attempt: 1}
      responses:
        '200':
          description: The state of the attempt.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferState'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/{id}/proof:
    get:
      operationId: getTransferProof
      tags: [batches]
      summary: An RFC 6962 inclusion proof of a transfer's record.
      description: |
        The leaf hash is the SHA-256 of a zero byte followed by the record's 176 bytes. `path` leads from it to the
        `merkle_root` of the batch, whose hash is the SHA-256 of its `header`.
      parameters:
        - $ref: '#/components/parameters/TransferId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/Consistency'
        - name: resolution
          in: query
          description: Prove the post, void or expiry of this pending transfer instead; 404 while it is open.
          schema: {type: boolean, default: false}
        - name: tree_size
          in: query
          description: |
            Size of the checkpoint to which the path should lead (default: the newest).
          schema: {type: integer, format: int64, minimum: 1}
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The proof.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Proof'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/transfers/{id}/chain:
    get:
      operationId: getTransferChain
      tags: [reading]
      summary: The transfers of a chain, in order.
      description: For a transfer that was not linked, only the transfer itself.
      parameters:
        - $ref: '#/components/parameters/TransferId'
        - $ref: '#/components/parameters/IdInQuery'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/ledgers/{id}/proof:
    get:
      operationId: getLedgerProof
      tags: [batches]
      summary: An RFC 6962 inclusion proof of the record that declared a ledger.
      description: It proves the ledger's code and scale, without which an amount has no meaning.
      parameters:
        - name: id
          in: path
          required: true
          description: The ledger's number.
          schema: {type: integer, format: int64, minimum: 1, maximum: 4294967295}
        - $ref: '#/components/parameters/Consistency'
        - name: tree_size
          in: query
          description: |
            Size of the checkpoint to which the path should lead (default: the newest).
          schema: {type: integer, format: int64, minimum: 1}
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The proof.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Proof'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/batches:
    get:
      operationId: listBatches
      tags: [batches]
      summary: Sealed batches after a given one, oldest first.
      description: |
        With `Accept: application/vnd.tallystick.batches`, the response contains complete sealed batches, each preceded
        by its length as a little-endian u32: up to 4 MiB, but at least one batch. For operators and auditors.
      parameters:
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page; use its `after` for the next request.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchPage'}
            application/vnd.tallystick.batches:
              schema: {type: string, format: binary}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/OtherHistory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/batches/stream:
    get:
      operationId: streamBatches
      tags: [batches]
      summary: Sealed batches as server-sent events.
      description: |
        `event: batch` contains a batch as JSON; its `id` is the height, a hyphen, and the first 8 hex digits of the
        batch's hash. Without `after` or `Last-Event-ID`, the stream starts with the next batch. An id from a different
        history, for example after a restore from an older copy, is refused with 409. After 15 seconds without a batch,
        the server sends a comment. A subscriber that reads too slowly receives `event: dropped` with the id from
        which to continue. `event: failed` means that stored batches could not be read.
      parameters:
        - name: after
          in: query
          description: Id of the last event received; 0 starts with the first batch.
          schema: {type: string, pattern: '^(0|[0-9]{1,18}-[0-9a-f]{8})$'}
          examples:
            event: {value: 23-9f3c01aa}
        - name: Last-Event-ID
          in: header
          description: The same; takes precedence over `after`.
          schema: {type: string, pattern: '^(0|[0-9]{1,18}-[0-9a-f]{8})$'}
          examples:
            event: {value: 23-9f3c01aa}
      responses:
        '200':
          description: The stream.
          content:
            text/event-stream:
              schema: {type: string}
              examples:
                one:
                  value: "id: 7-9f3c01aa\nevent: batch\ndata: {\"height\":7}\n\n"
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/OtherHistory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/batches/{height}:
    get:
      operationId: getBatch
      tags: [batches]
      summary: A batch's header, or the whole batch in binary form.
      description: |
        With `Accept: application/vnd.tallystick.batch`, the response is the sealed batch as in docs/reference/record-layouts.md.
        Requires the role `auditor` or `operator`.
      parameters:
        - $ref: '#/components/parameters/Height'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The header, or the batch.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Batch'}
            application/vnd.tallystick.batch:
              schema: {type: string, format: binary}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/batches/{height}/records:
    get:
      operationId: listBatchRecords
      tags: [batches]
      summary: The records of a batch, in order.
      parameters:
        - $ref: '#/components/parameters/Height'
        - name: limit
          in: query
          description: Maximum number of records to return; a batch has up to 16,380.
          schema: {type: integer, minimum: 1, maximum: 16380, default: 16380}
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The records.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchRecords'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sums:
    get:
      operationId: sumTransfers
      tags: [reading]
      summary: Count and sum of the posted transfers that match all conditions, per ledger and group.
      description: |
        Holds, voids and expiries do not count. With a `cursor` the sums are partial: add those of the following pages,
        which cover only older transfers. More than 10,000 groups are refused (422 groups_too_many).
      parameters:
        - name: group_by
          in: query
          description: Without it, there is one sum per ledger.
          schema: {type: string, enum: [code, day, month, debit_account, credit_account]}
        - name: zone
          in: query
          description: Time zone of days and months, such as Europe/Prague or +01:00.
          schema: {type: string, default: UTC}
        - name: account
          in: query
          description: Only transfers that debit or credit this account.
          schema: {type: string}
        - $ref: '#/components/parameters/Side'
        - $ref: '#/components/parameters/Ledger'
        - $ref: '#/components/parameters/Code'
        - $ref: '#/components/parameters/UserData128'
        - $ref: '#/components/parameters/UserData64'
        - $ref: '#/components/parameters/UserData32'
        - $ref: '#/components/parameters/Submitter'
        - $ref: '#/components/parameters/SubmittingKey'
        - $ref: '#/components/parameters/From'
        - $ref: '#/components/parameters/To'
        - $ref: '#/components/parameters/AmountMin'
        - $ref: '#/components/parameters/AmountMax'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: The sums of one page.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SumPage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/changes:
    get:
      operationId: listChanges
      tags: [transfers]
      summary: Settled transfers and expiries after a cursor, in settlement order and without gaps.
      parameters:
        - name: after
          in: query
          description: |
            The `cursor` of an earlier page or change, from any node; `start` for the beginning; `now` for an empty
            page with the cursor of the newest record.
          schema: {type: string, default: start}
        - name: limit
          in: query
          description: Maximum number of records to examine, including those that the caller may not see.
          schema: {type: integer, minimum: 1, maximum: 10000, default: 1000}
        - $ref: '#/components/parameters/RequestTimeout'
      responses:
        '200':
          description: One page, which may be empty although more follow.
          headers:
            Tallystick-Height: {$ref: '#/components/headers/ReadHeight'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangePage'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/OtherHistory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/status:
    get:
      operationId: getStatus
      tags: [node]
      summary: Heights, journal lag, role and sizes. Read from memory, without waiting.
      responses:
        '200':
          description: The node's status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/identity:
    get:
      operationId: getIdentity
      tags: [node]
      summary: Which history this node serves. Read from memory, with any valid key.
      description: A gateway returns the identity of one of its ledger nodes.
      responses:
        '200':
          description: The cluster and its epoch.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Identity'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/activity:
    get:
      operationId: getActivity
      tags: [node]
      summary: Rates, latencies and sizes of this node in the last 15 minutes.
      description: Sampled once for all readers. To poll, use the `timestamp` of the newest sample as `after`.
      parameters:
        - name: after
          in: query
          description: |
            Only samples after this time (default: all).
          schema: {type: string}
      responses:
        '200':
          description: Samples, oldest first; empty in the first seconds after a node's start.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Activity'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/cluster:
    get:
      operationId: getCluster
      tags: [cluster]
      summary: The group's members as known to this node. Read from memory, without waiting.
      responses:
        '200': {$ref: '#/components/responses/Cluster'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/cluster/members:
    post:
      operationId: addMember
      tags: [cluster]
      summary: Admits a node that was started with --join; it gets a vote once its history is complete.
      description: |
        Works on any node; the leader performs the change. The response shows the members at that moment, possibly
        before the change. Signed requests, and those with a client certificate, must contain the `version` of the view
        that they change, so that nobody can replay them. A member that is down may get a new address. Returns 422
        `address_in_use` if another member uses the address, and `node_address_differs` if a member with this number
        responds at a different address.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewMember'}
            example: {node: 3, address: '10.0.0.3:25520'}
      responses:
        '200': {$ref: '#/components/responses/Cluster'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/cluster/members/{node}:
    delete:
      operationId: removeMember
      tags: [cluster]
      summary: Removes a member. The response is sent once the removal has settled.
      description: Returns 422 `membership_not_possible` if the remaining members would have no responding majority.
      parameters:
        - {$ref: '#/components/parameters/Node'}
        - name: version
          in: query
          description: |
            Version of the view to change, from `GET /v1/cluster`. Required for signed requests and those with a client
            certificate. A different version returns 422 `version_conflict`.
          schema: {type: string}
      responses:
        '200': {$ref: '#/components/responses/Cluster'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/cluster/leader:
    post:
      operationId: transferLeadership
      tags: [cluster]
      summary: Transfers leadership to a voter. The response is sent once it leads.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewLeader'}
            example: {node: 2}
      responses:
        '200': {$ref: '#/components/responses/Cluster'}
        '400': {$ref: '#/components/responses/Invalid'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/Unsupported'}
        default: {$ref: '#/components/responses/Problem'}
  /health/live:
    get:
      operationId: isLive
      tags: [node]
      summary: Whether the process is running.
      responses:
        '200':
          description: It is running.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /health/ready:
    get:
      operationId: isReady
      tags: [node]
      summary: Whether the node can settle transfers.
      responses:
        '200':
          description: The node is ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      operationId: getMetrics
      tags: [node]
      summary: Metrics in the text format of Prometheus.
      responses:
        '200':
          description: All metrics.
          content:
            text/plain:
              schema: {type: string}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /log/checkpoint:
    get:
      operationId: getCheckpoint
      tags: [log]
      summary: The newest signed checkpoint of the log of all records.
      description: |
        A C2SP tlog-checkpoint, signed by the log and its witnesses. Requires no authentication.
      responses:
        '200':
          description: The checkpoint.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /log/keys:
    get:
      operationId: getLogKeys
      tags: [log]
      summary: The keys that sign checkpoints, one per line.
      description: Verifier keys in the format of C2SP signed-note. Requires no authentication.
      responses:
        '200':
          description: The keys.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /log/former:
    get:
      operationId: getFormerLog
      tags: [log]
      summary: The last checkpoint signed under the log's previous name.
      description: |
        The number of the first record lost since then, or `none`; an empty line; the signed checkpoint. 404 if the log
        never had another name. Requires no authentication.
      responses:
        '200':
          description: The checkpoint.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /log/receipt.html:
    get:
      operationId: getReceiptPage
      tags: [log]
      summary: A page that verifies receipts in a browser, even offline.
      description: |
        Save it first: browsers verify signatures only in local files and over HTTPS. Requires no authentication.
      responses:
        '200':
          description: A single file, including its script.
          content:
            text/html:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /log/tile/{level}/{number}:
    get:
      operationId: getTile
      tags: [log]
      summary: Hashes of the Merkle tree, or records.
      description: |
        A C2SP tlog-tiles resource, such as `/log/tile/0/x001/x234/067` or `/log/tile/entries/000.p/17`; `number` is the
        rest of the path. For operators and auditors, or for everyone with `tallystick.log.public-tiles`.
      parameters:
        - name: level
          in: path
          required: true
          schema: {type: string}
        - name: number
          in: path
          required: true
          schema: {type: string}
      responses:
        '200':
          description: Up to 256 hashes of 32 bytes, or records preceded by their lengths.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
  /console:
    get:
      operationId: getConsole
      tags: [node]
      summary: The web console, for use in a browser.
      responses:
        '200':
          description: Its page.
          content:
            text/html:
              schema: {type: string}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /console/:
    get:
      operationId: getConsolePage
      tags: [node]
      summary: The web console.
      responses:
        '200':
          description: Its page.
          content:
            text/html:
              schema: {type: string}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /console/{file}:
    get:
      operationId: getConsoleFile
      tags: [node]
      summary: A file of the web console.
      parameters:
        - name: file
          in: path
          required: true
          schema: {type: string}
      responses:
        '200':
          description: The file.
          content:
            text/html:
              schema: {type: string}
            text/css:
              schema: {type: string}
            text/javascript:
              schema: {type: string}
            image/svg+xml:
              schema: {type: string}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
  /openapi.yaml:
    get:
      operationId: getDescription
      tags: [node]
      summary: This document.
      responses:
        '200':
          description: This document.
          content:
            application/yaml:
              schema: {type: string}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /:
    get:
      operationId: getIndex
      tags: [node]
      summary: An overview for visitors.
      responses:
        '200':
          description: Links to further pages.
          content:
            text/plain:
              schema: {type: string}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    # Not `type: http`: generators do not support this scheme, and their clients would refuse every call.
    httpSignature:
      type: apiKey
      in: header
      name: Signature
      description: |
        RFC 9421 signature of `@method`, `@path`, `@query` (if present) and `content-digest` (if there is a body), with
        created, nonce, keyid and alg, as listed in the header `Signature-Input`. Required if `tallystick.security.mode`
        is `signed`. Sign requests in an interceptor of the client.
    clientCertificate:
      type: mutualTLS
      description: |
        Replaces the signature if `tallystick.security.client-certificates` is on and there is no gateway in between: a
        client certificate whose Ed25519 key belongs to a participant.
  headers:
    TallystickHeight:
      description: |
        Height of the batch with these rows; missing if no row entered the ledger, or if the result was looked up for a
        retry.
      schema: {type: integer, minimum: 1}
    ReadHeight:
      description: The response includes everything up to the batch with this height; 0 before the first batch.
      schema: {type: integer, minimum: 0}
    RetryAfter:
      description: Seconds to wait before a retry.
      schema: {type: integer, minimum: 1}
  parameters:
    RequestTimeout:
      name: Request-Timeout
      in: header
      description: |
        Timeout of the request in milliseconds (default: 10,000).
      schema: {type: integer, minimum: 1, maximum: 30000, default: 10000}
    Consistency:
      name: consistency
      in: query
      description: |
        Consistency of the read. `linearizable`: includes everything acknowledged before the read began, by any node.
        `local`: what this node has applied, however far it lags behind. The header `Tallystick-Height` shows how far
        that is.
      schema: {type: string, enum: [linearizable, local], default: linearizable}
    ParticipantCode:
      name: code
      in: path
      required: true
      description: The participant's code.
      schema: {type: string, pattern: '^[A-Za-z0-9-]{1,32}$'}
      examples:
        bank: {value: bank-a}
    AccountId:
      name: id
      in: path
      required: true
      description: |
        The account's id in any form; write a slash in a name as `%2F`. Use a dash to give the id in the query's `id`
        instead.
      schema: {$ref: '#/components/schemas/Id'}
      examples:
        name: {value: 'customer:1'}
    IdInQuery:
      name: id
      in: query
      description: |
        Used if the path contains a dash instead of the id: for names with slashes behind proxies that decode `%2F`.
      schema: {$ref: '#/components/schemas/Id'}
      examples:
        slash: {value: fees/transfers}
    TransferId:
      name: id
      in: path
      required: true
      description: The transfer's id in any form. Use a dash to give the id in the query's `id` instead.
      schema: {$ref: '#/components/schemas/Id'}
      examples:
        name: {value: t-1}
    Node:
      name: node
      in: path
      required: true
      description: The node's number.
      schema: {type: integer, minimum: 1, maximum: 65535}
      examples:
        second: {value: 2}
    Height:
      name: height
      in: path
      required: true
      description: The batch's height, from 1.
      schema: {type: integer, format: int64, minimum: 0}
      examples:
        first: {value: 1}
    After:
      name: after
      in: query
      description: |
        Only batches after this one, given by its height or its event id, which also detects a different history. 0
        starts with the first batch.
      schema: {type: string, pattern: '^[0-9]{1,18}(-[0-9a-f]{8})?$', default: '0'}
      examples:
        height: {value: '23'}
        event: {value: 23-9f3c01aa}
    Ledger:
      name: ledger
      in: query
      description: A ledger's code or number.
      schema: {type: string}
      examples:
        code: {value: EUR}
    Code:
      name: code
      in: query
      schema: {type: integer, minimum: 0, maximum: 65535}
    UserData128:
      name: user_data_128
      in: query
      description: A number, a UUID, or `0x` and 32 hex digits.
      schema: {type: string}
    UserData64:
      name: user_data_64
      in: query
      description: 0 to 18446744073709551615.
      schema: {type: string, pattern: '^[0-9]{1,20}$'}
    UserData32:
      name: user_data_32
      in: query
      schema: {type: integer, minimum: 0, maximum: 4294967295}
    Submitter:
      name: submitter
      in: query
      description: Code of the submitting participant.
      schema: {type: string, pattern: '^[A-Za-z0-9-]{1,32}$'}
    SubmittingKey:
      name: key
      in: query
      description: |
        Id of the submitting key. Batches of format version 1 do not contain keys; their transfers match if they could
        have been submitted with this key.
      schema: {type: string, pattern: '^[0-9a-f]{32}$'}
    From:
      name: from
      in: query
      description: Earliest time (inclusive), as nanoseconds since 1970 or RFC 3339.
      schema: {type: string}
    To:
      name: to
      in: query
      description: Latest time (inclusive), in the same forms.
      schema: {type: string}
    AmountMin:
      name: amount_min
      in: query
      description: Lowest `amount` (inclusive), in minor units.
      schema: {$ref: '#/components/schemas/Digits'}
    AmountMax:
      name: amount_max
      in: query
      description: Highest `amount` (inclusive), in minor units.
      schema: {$ref: '#/components/schemas/Digits'}
    Side:
      name: side
      in: query
      description: Only debits, or only credits, of the account.
      schema: {type: string, enum: [debit, credit]}
    Approver:
      name: approver
      in: query
      description: |
        Id of a key: only requests that this key can approve and has not approved yet.
      schema: {type: string, pattern: '^[0-9a-f]{32}$'}
    Cursor:
      name: cursor
      in: query
      description: The `cursor` of the previous page.
      schema: {type: string}
    Limit:
      name: limit
      in: query
      description: Maximum number of rows to return.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
  responses:
    Cluster:
      description: The members as known to this node.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Cluster'}
    Problem:
      description: An error; `code` identifies it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Invalid:
      description: |
        Not executed: the request is malformed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            amount:
              value:
                type: about:blank
                title: Bad Request
                status: 400
                code: amount_malformed
                detail: 'digits only: a whole number of minor units'
                field: amount
                row: 0
                value: '12.50'
                rule: 'digits only: a whole number of minor units'
    Unauthenticated:
      description: |
        Not executed: the request is not signed correctly; see `code`.
      headers:
        WWW-Authenticate:
          description: The required form of authentication.
          schema: {type: string}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unsigned:
              value:
                type: about:blank
                title: Unauthorized
                status: 401
                code: signature_missing
                detail: 'This server takes signed requests only: Signature and Signature-Input (RFC 9421).'
    Forbidden:
      description: |
        Not executed: the caller lacks permission, or used a host name that is not allowed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    NotFound:
      description: There is nothing with this name or number.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    OtherHistory:
      description: |
        The given batch is not part of this ledger's history: a different batch has settled at its height
        (`history_differs`), or none has (`height_not_settled`), or a cursor belongs to another ledger
        (`cursor_of_other_ledger`). Read everything again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TooSlow:
      description: |
        Not executed: the body did not arrive in time.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TooLarge:
      description: |
        Not executed: too many bytes or rows.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unsupported:
      description: |
        Not executed: the content type is not supported.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unprocessable:
      description: A value in the request is not acceptable (`ledger_unknown`, `submitter_unknown`, `history_not_kept`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TooMany:
      description: |
        Not executed, and never will be: the queue is full.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unavailable:
      description: |
        Not executed, and never will be: the node is temporarily unavailable.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    OutcomeUnknown:
      description: |
        The outcome of the submission is unknown. `found` lists the rows known to have settled. Resending the same body
        with the same ids is always safe.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  schemas:
    Id:
      type: string
      description: |
        Digits only: a number. 8-4-4-4-12 hex digits: a UUID. `0x` and 32 hex digits: an internal id. A letter of any
        script or a digit, followed by letters, digits and `._:/-`, at most 64 bytes: a name. `@scope/name`: a name in
        another scope.
      minLength: 1
      maxLength: 98
    IdIn:
      description: An id as text, or a number as an integer.
      oneOf:
        - $ref: '#/components/schemas/Id'
        - type: integer
          minimum: 0
    Digits:
      type: string
      description: A whole number as digits.
      pattern: '^[0-9]+$'
    DigitsIn:
      description: A whole number as digits or as an integer.
      oneOf:
        - $ref: '#/components/schemas/Digits'
        - type: integer
          minimum: 0
    Hash:
      type: string
      pattern: '^[0-9a-f]{64}$'
    LedgerIn:
      description: A ledger's code or number.
      oneOf:
        - type: string
        - type: integer
          minimum: 0
          maximum: 4294967295
    AccountFlag:
      type: string
      enum:
        - linked
        - debits_must_not_exceed_credits
        - credits_must_not_exceed_debits
        - history
        - closed
        - guarded
        - restricted
    TransferFlag:
      type: string
      enum:
        - linked
        - pending
        - post_pending_transfer
        - void_pending_transfer
        - balancing_debit
        - balancing_credit
        - closing_debit
        - closing_credit
    Role:
      type: string
      enum: [submit, approve, read, admin, operator, auditor]
    NewParticipant:
      type: object
      additionalProperties: false
      description: |
        A creation requires `name` and `roles`, and format 7. In a change, an omitted field keeps its value. A change
        that omits one gets `version_conflict` unless the previous version settled before this request.
      required: [code]
      properties:
        code: {type: string, pattern: '^[A-Za-z0-9-]{1,32}$'}
        name: {type: string}
        roles:
          type: array
          items: {$ref: '#/components/schemas/Role'}
        suspended:
          type: boolean
          description: Its keys are temporarily disabled.
        recovery_quorum:
          $ref: '#/components/schemas/DigitsIn'
          description: Number of officers required for a recovery, 0 to 12; 0 means no recovery.
        version:
          $ref: '#/components/schemas/DigitsIn'
          description: 1 (default) creates it; each change uses the next version.
        caps:
          type: array
          maxItems: 64
          description: The net debit caps that change; all others stay as they are. A new participant's are 0.
          items:
            type: object
            additionalProperties: false
            required: [ledger, cap]
            properties:
              ledger:
                type: string
                description: The ledger's code or number.
              cap:
                type: [string, 'null']
                description: Minor units; null returns to the default, which is 0 for participants of format 7.
    ParticipantAnswer:
      type: object
      additionalProperties: true
      required: [code, result]
      properties:
        code: {type: string}
        result:
          type: string
          description: |
            `created`, `exists`, or the reason for the refusal; see docs/reference/errors.md.
        timestamp: {$ref: '#/components/schemas/Digits'}
    Participant:
      type: object
      additionalProperties: true
      required: [code, name, roles, suspended, recovery_quorum, version, created, timestamp, time]
      properties:
        code: {type: string}
        name: {type: string}
        roles:
          type: array
          items: {type: string, x-extensible-enum: [submit, approve, read, admin, operator, auditor]}
        suspended: {type: boolean}
        recovery_quorum: {type: integer}
        version: {type: integer}
        created: {$ref: '#/components/schemas/Digits'}
        timestamp:
          $ref: '#/components/schemas/Digits'
          description: Time of the last change.
        time: {type: string}
        positions:
          type: array
          items: {$ref: '#/components/schemas/Position'}
    Position:
      type: object
      additionalProperties: true
      required: [ledger, scale, net_debit, cap, own_cap, alarm]
      properties:
        ledger: {type: string}
        scale: {type: integer}
        net_debit:
          type: string
          pattern: '^-?[0-9]+$'
          description: Minor units paid to other owners, less those received, plus open holds in their favour.
        cap:
          type: [string, 'null']
          description: Minor units; null if it has none.
        own_cap:
          type: boolean
          description: Whether an operator has set the cap.
        alarm:
          type: boolean
          description: Whether the default cap of 10^18 applies, and half of it is reached.
    ParticipantPage:
      type: object
      additionalProperties: true
      required: [participants, cursor]
      properties:
        participants:
          type: array
          items: {$ref: '#/components/schemas/Participant'}
        cursor: {type: [string, 'null']}
    ParticipantWithKeys:
      type: object
      additionalProperties: true
      required: [code, name, roles, suspended, recovery_quorum, version, created, timestamp, time, keys]
      properties:
        code: {type: string}
        name: {type: string}
        roles:
          type: array
          items: {type: string, x-extensible-enum: [submit, approve, read, admin, operator, auditor]}
        suspended: {type: boolean}
        recovery_quorum: {type: integer}
        version: {type: integer}
        created: {$ref: '#/components/schemas/Digits'}
        timestamp: {$ref: '#/components/schemas/Digits'}
        time: {type: string}
        positions:
          type: array
          items: {$ref: '#/components/schemas/Position'}
        keys:
          type: array
          items: {$ref: '#/components/schemas/Key'}
    Keys:
      type: object
      additionalProperties: true
      required: [participant, keys]
      properties:
        participant: {type: string}
        keys:
          type: array
          items: {$ref: '#/components/schemas/Key'}
    Key:
      type: object
      additionalProperties: true
      required: [id, type, public_key, roles, state, valid_from, valid_until, timestamp, time]
      properties:
        id: {type: string, pattern: '^[0-9a-f]{32}$'}
        type: {type: string, x-extensible-enum: [ed25519]}
        public_key: {type: string}
        roles:
          type: array
          items: {type: string}
        limits:
          type: array
          description: Only for a limited key.
          items:
            type: object
            additionalProperties: true
            required: [kind, code, debit_account_code, credit_account_code]
            properties:
              kind: {type: string, x-extensible-enum: [transfer, balancing, mark, hold, post, void]}
              code: {type: integer}
              debit_account_code: {type: integer}
              credit_account_code: {type: integer}
              own_accounts: {type: boolean, description: Only if true.}
        state: {type: string, x-extensible-enum: [valid, not_yet_valid, expired, replaced, revoked]}
        valid_from: {$ref: '#/components/schemas/Digits'}
        valid_until: {type: [string, 'null']}
        timestamp:
          $ref: '#/components/schemas/Digits'
          description: Time at which it was added.
        time: {type: string}
    KeyChange:
      type: object
      additionalProperties: false
      description: |
        The fields depend on the action. `add` (default): public_key and roles; `rotate`: also replaces; `revoke`: id;
        `recover`: also signatures. Times are nanoseconds since 1970 or RFC 3339.
      properties:
        action: {type: string, enum: [add, rotate, revoke, recover]}
        id:
          type: string
          description: For a revocation, the key's id.
        type: {type: string, enum: [ed25519]}
        public_key:
          type: string
          description: 32 bytes in base64, or 64 hex digits.
        roles:
          type: array
          items: {type: string, enum: [submit, approve, read, admin, operator, auditor, officer]}
        limits:
          type: array
          minItems: 1
          maxItems: 16
          description: |
            For `add` and `rotate`: the key can only read, and submit these transfers. A rotation without the field
            keeps the replaced key's limits. Requires format 5.
          items:
            type: object
            additionalProperties: false
            required: [kind, code, debit_account_code, credit_account_code, own_accounts]
            properties:
              kind: {type: string, enum: [transfer, balancing, mark, hold, post, void]}
              code: {type: integer, minimum: 1, maximum: 65535}
              debit_account_code: {type: integer, minimum: 1, maximum: 65535}
              credit_account_code: {type: integer, minimum: 1, maximum: 65535}
              own_accounts:
                type: boolean
                description: |
                  Whether both accounts must belong to the key's participant. If false, any participant can open an
                  account with `credit_account_code` and be paid. Requires format 6.
        not_before: {type: string}
        not_after:
          type: string
          description: End of its validity; for a revocation, immediately if missing.
        replaces:
          type: string
          description: For a rotation, the id of the replaced key.
        replaced_until:
          type: string
          description: For a rotation, the end of the replaced key's validity; immediately if missing.
        revoke_others:
          type: boolean
          description: For a recovery, whether all other keys except those of officers are revoked immediately.
        signatures:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [key_id, signature]
            properties:
              key_id: {type: string}
              signature:
                type: string
                description: 64 bytes in base64.
    NewLedger:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code:
          type: string
          pattern: '^[A-Z][A-Z0-9._-]{0,15}$'
        id:
          $ref: '#/components/schemas/DigitsIn'
          description: The ledger's number; optional for ISO 4217 codes.
        scale:
          $ref: '#/components/schemas/DigitsIn'
          description: Decimal places of a major unit, 0 to 18; optional for most ISO 4217 codes.
        issue_account:
          $ref: '#/components/schemas/IdIn'
          description: Makes it an issued ledger, in which only this account can be overdrawn. It must not exist yet.
        registrar:
          type: string
          description: Makes it a private ledger, in which only this participant and operators open accounts.
    NewAccount:
      type: object
      additionalProperties: false
      required: [id, ledger, code]
      properties:
        id: {$ref: '#/components/schemas/IdIn'}
        ledger: {$ref: '#/components/schemas/LedgerIn'}
        code: {$ref: '#/components/schemas/DigitsIn'}
        flags:
          oneOf:
            - type: array
              items: {$ref: '#/components/schemas/AccountFlag'}
            - type: integer
              minimum: 0
              maximum: 65535
        restricted:
          type: boolean
          description: Whether only its owner and operators can credit it. The same as the flag `restricted`.
        owner:
          type: string
          description: In a private ledger, the code of the participant that owns and debits it.
        user_data_128: {$ref: '#/components/schemas/IdIn'}
        user_data_64: {$ref: '#/components/schemas/DigitsIn'}
        user_data_32: {$ref: '#/components/schemas/DigitsIn'}
        timestamp:
          $ref: '#/components/schemas/DigitsIn'
          description: Must be zero in a request.
    Restriction:
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/IdIn'}
    NewTransfer:
      type: object
      additionalProperties: false
      description: |
        Both accounts, `amount`, `ledger` and `code` are required, except for posts and voids, which inherit them.
        Without `amount`, a post or void applies to the full pending amount.
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/IdIn'}
        debit_account_id: {$ref: '#/components/schemas/IdIn'}
        credit_account_id: {$ref: '#/components/schemas/IdIn'}
        amount:
          $ref: '#/components/schemas/DigitsIn'
          description: Minor units, 0 to 9223372036854775807.
        ledger: {$ref: '#/components/schemas/LedgerIn'}
        code: {$ref: '#/components/schemas/DigitsIn'}
        flags:
          oneOf:
            - type: array
              items: {$ref: '#/components/schemas/TransferFlag'}
            - type: integer
              minimum: 0
              maximum: 65535
        pending_id:
          oneOf:
            - $ref: '#/components/schemas/IdIn'
            - type: 'null'
        timeout:
          $ref: '#/components/schemas/DigitsIn'
          description: Seconds until a pending transfer expires; 0 for never.
        user_data_128: {$ref: '#/components/schemas/IdIn'}
        user_data_64: {$ref: '#/components/schemas/DigitsIn'}
        user_data_32: {$ref: '#/components/schemas/DigitsIn'}
        timestamp:
          $ref: '#/components/schemas/DigitsIn'
          description: Must be zero in a request.
        note:
          type: [string, 'null']
          minLength: 1
          maxLength: 1024
          description: |
            Free text of up to 1,024 bytes of UTF-8 without control characters. Retries are not compared by it; the
            first text is kept.
        agent:
          $ref: '#/components/schemas/IdIn'
          description: Makes it an escrow that the owner of this account releases. Implies `pending`; requires `timeout`.
        condition:
          type: string
          pattern: '^[0-9a-fA-F]{64}$'
          description: |
            Makes it an escrow that the payee posts with the preimage of this SHA-256. Implies `pending`; requires
            `timeout`; excludes `user_data_128`.
        fulfilment:
          type: string
          pattern: '^[0-9a-fA-F]{64}$'
          description: For the post of a hash lock, the 32 bytes whose SHA-256 is its condition.
    LedgerAnswer:
      type: object
      additionalProperties: true
      required: [code, id, scale, result]
      properties:
        code: {type: string}
        id: {$ref: '#/components/schemas/Digits'}
        scale: {type: integer}
        result:
          type: string
          description: |
            `created`, `exists`, or the reason for the refusal.
        timestamp: {$ref: '#/components/schemas/Digits'}
    Balances:
      type: object
      additionalProperties: true
      required: [debits_pending, debits_posted, credits_pending, credits_posted]
      properties:
        debits_pending: {$ref: '#/components/schemas/Digits'}
        debits_posted: {$ref: '#/components/schemas/Digits'}
        credits_pending: {$ref: '#/components/schemas/Digits'}
        credits_posted: {$ref: '#/components/schemas/Digits'}
    RowAnswer:
      type: object
      additionalProperties: true
      required: [id, result]
      properties:
        id:
          type: string
          description: The id as written in the request.
        result:
          type: string
          description: |
            `created`, `exists`, or the reason for the refusal; see docs/reference/errors.md.
        timestamp:
          $ref: '#/components/schemas/Digits'
          description: Time at which it settled; if it already existed, that of the existing transfer or account.
        amount:
          $ref: '#/components/schemas/Digits'
          description: |
            The transferred or held amount, for posts and balancing transfers that were created or already existed.
        remedy:
          type: string
          description: What to do about `exceeds_net_debit_cap`. For people; its wording may change.
        first_result:
          type: string
          description: The earlier result that used up the id, if the result is `id_already_failed`.
        first_timestamp: {$ref: '#/components/schemas/Digits'}
        debit_account: {$ref: '#/components/schemas/Balances'}
        credit_account: {$ref: '#/components/schemas/Balances'}
    Policy:
      type: object
      additionalProperties: true
      description: Limits and approvers for debits of a guarded account (docs/operate/security/approvals.md).
      required: [frozen, windows, counterparties, approvers, approvals, approvals_above, approval_seconds, change_approvals]
      properties:
        frozen: {type: boolean}
        transfer_max:
          $ref: '#/components/schemas/Digits'
          description: Maximum amount of one transfer in minor units; missing for no limit.
        windows:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [seconds]
            properties:
              seconds: {type: integer, format: int64}
              amount_max: {$ref: '#/components/schemas/Digits'}
              count_max: {$ref: '#/components/schemas/Digits'}
        counterparties:
          type: array
          description: Accounts that may be credited; empty for all.
          items: {$ref: '#/components/schemas/Id'}
        approvers:
          type: array
          description: Ids of keys.
          items: {type: string, pattern: '^[0-9a-f]{32}$'}
        approvals: {type: integer}
        approvals_above: {$ref: '#/components/schemas/Digits'}
        approval_seconds: {type: integer, format: int64}
        change_approvals: {type: integer}
        distinct_participants: {type: boolean, description: Whether approvals count once per participant; missing if not.}
        key_names:
          type: object
          description: Labels of those who request and approve, by the id of their key; missing if there are none.
          additionalProperties: {type: string}
    GuardedAccount:
      type: object
      additionalProperties: true
      description: A guarded account. Without a policy, it cannot be debited.
      required: [account, node, version, waiting, waiting_count]
      properties:
        account: {$ref: '#/components/schemas/Id'}
        node: {type: integer, description: Where its actor is.}
        version: {type: integer, description: Of the policy; 0 where there is none.}
        lost: {type: boolean, description: True if it had a policy that is lost; missing otherwise.}
        retired_approvers:
          type: array
          description: Approvers' keys that expired, or were revoked or replaced, and have no successor in the policy; missing if there are none.
          items: {type: string, pattern: '^[0-9a-f]{32}$'}
        digest: {$ref: '#/components/schemas/Hash'}
        policy: {$ref: '#/components/schemas/Policy'}
        incarnation: {type: integer, format: int64, description: Number of the record by which its actor claimed it.}
        used:
          type: array
          description: Usage of each window.
          items:
            type: object
            additionalProperties: true
            required: [seconds, amount, count]
            properties:
              seconds: {type: integer, format: int64}
              amount: {$ref: '#/components/schemas/Digits'}
              count: {$ref: '#/components/schemas/Digits'}
        waiting:
          type: array
          description: The oldest waiting requests.
          items: {$ref: '#/components/schemas/Waiting'}
        waiting_count: {type: integer, format: int64, description: All that wait.}
    Waiting:
      type: object
      additionalProperties: true
      description: |
        A transfer, chain or policy change waiting for approval at an account. Keys with the role `read` or `approve`
        see the names of accounts.
      required: [id, kind, state, approvals_needed, approvals_counted, opened_at, expires_at, statement, approved]
      properties:
        id:
          $ref: '#/components/schemas/Id'
          description: In the response to a submission, as written in the request.
        kind: {type: string, enum: [transfer, chain, policy]}
        state: {type: string, enum: [waiting]}
        credit_account_id:
          $ref: '#/components/schemas/Id'
          description: For transfers, like `amount` and `code`.
        amount: {$ref: '#/components/schemas/Digits'}
        code: {type: integer}
        name: {type: string, description: The transfer's id as the sender wrote it.}
        note: {type: string, description: The sender's note.}
        debit_account_id: {$ref: '#/components/schemas/Id'}
        agent: {$ref: '#/components/schemas/Id'}
        condition: {type: string}
        requester: {type: string, description: Code of the participant that made the request; missing if it was not signed.}
        requester_key: {type: string, pattern: '^[0-9a-f]{32}$'}
        requester_name: {type: string, description: From the policy's `key_names`.}
        names:
          type: object
          description: Names of the accounts in the transfers, by internal id. Also a UUID or number, as in an account's `name`.
          additionalProperties: {type: string}
        legs:
          type: array
          description: The transfers of a chain.
          items:
            type: object
            additionalProperties: true
            required: [id, debit_account_id, credit_account_id, amount, ledger, code, flags]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              debit_account_id: {$ref: '#/components/schemas/Id'}
              credit_account_id: {$ref: '#/components/schemas/Id'}
              amount: {$ref: '#/components/schemas/Digits'}
              ledger: {type: integer}
              code: {type: integer}
              pending_id: {$ref: '#/components/schemas/Id'}
              agent: {$ref: '#/components/schemas/Id'}
              condition: {type: string}
              name: {type: string}
              note: {type: string}
              flags:
                type: array
                items: {type: string}
        proposed_by:
          type: string
          pattern: '^[0-9a-f]{32}$'
          description: Id of the key that proposed the policy; missing if requests are not signed.
        approvals_needed: {type: integer}
        approvals_counted:
          type: integer
          description: Number of entries in `approved` that currently count, because their keys may still approve.
        opened_at: {type: string}
        expires_at: {type: string}
        statement:
          type: string
          description: The bytes that approvers sign, in base64; docs/operate/security/approvals.md describes the layout.
        approved:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [key, at, public_key, signature]
            properties:
              key: {type: string, pattern: '^[0-9a-f]{32}$'}
              key_name: {type: string}
              at: {type: string}
              public_key: {type: string}
              signature: {type: string}
    PastRequest:
      type: object
      additionalProperties: true
      description: A request that has ended. Fields that `Waiting` has too mean the same.
      required: [id, kind, state, opened_at, expires_at, statement, approved]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {type: string, enum: [transfer, chain, policy]}
        state:
          type: string
          enum: [settled, declined, expired, refused, not_needed]
          description: It is `not_needed` if it was sent again under a policy that requires no approvals for it.
        result: {type: string, description: The ledger's result; missing if the ledger did not decide.}
        opened_at: {type: string}
        expires_at: {type: string}
        statement: {type: string}
        debit_account_id: {$ref: '#/components/schemas/Id'}
        credit_account_id: {$ref: '#/components/schemas/Id'}
        amount: {$ref: '#/components/schemas/Digits'}
        agent: {$ref: '#/components/schemas/Id'}
        code: {type: integer}
        condition: {type: string}
        name: {type: string}
        note: {type: string}
        requester: {type: string}
        requester_key: {type: string}
        requester_name: {type: string}
        proposed_by: {type: string}
        approvals_needed: {type: integer}
        names: {$ref: '#/components/schemas/Waiting/properties/names'}
        legs: {$ref: '#/components/schemas/Waiting/properties/legs'}
        approved: {$ref: '#/components/schemas/Waiting/properties/approved'}
        declined_by: {type: string, pattern: '^[0-9a-f]{32}$'}
        declined_by_name: {type: string}
        declined_at: {type: string}
        reason: {type: string, description: Of a decline; empty if none was given.}
    WaitingPage:
      type: object
      additionalProperties: true
      required: [account, waiting, cursor]
      properties:
        account: {$ref: '#/components/schemas/Id'}
        waiting:
          type: array
          items: {$ref: '#/components/schemas/Waiting'}
        ended:
          type: array
          description: Only with `state=ended`; `waiting` is then empty.
          items: {$ref: '#/components/schemas/PastRequest'}
        cursor: {type: [string, 'null']}
    WaitingAccounts:
      type: object
      additionalProperties: true
      required: [accounts, unanswered, cursor]
      properties:
        accounts:
          type: array
          items: {$ref: '#/components/schemas/WaitingPage'}
        unanswered:
          type: array
          items: {$ref: '#/components/schemas/Id'}
        others_unanswered:
          type: boolean
          description: True if accounts that the sender may not see did not respond; missing otherwise.
        cursor: {type: [string, 'null']}
    WaitingChain:
      type: object
      additionalProperties: true
      description: A chain, and the accounts at which it is waiting.
      required: [id, kind, state, accounts]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {type: string, enum: [chain]}
        state: {type: string, enum: [waiting]}
        accounts:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [account, rows, state, approvals_needed, approved]
            properties:
              account: {$ref: '#/components/schemas/Id'}
              rows:
                type: array
                description: Rows of the request that debit the account, from 0.
                items: {type: integer}
              state: {type: string, enum: [waiting, not_asked]}
              approvals_needed: {type: integer}
              approved: {type: integer}
              expires_at: {type: string}
    Approved:
      type: object
      additionalProperties: true
      description: A decided request.
      required: [id, state, result]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {type: string, enum: [chain]}
        state:
          type: string
          enum: [settled, refused]
          description: It has settled if `result` is `created` or `exists`.
        result:
          type: string
          description: |
            `created`, `exists`, or the reason for the refusal.
    Declined:
      type: object
      additionalProperties: true
      required: [id, state, declined_by, declined_at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        state: {type: string, enum: [declined]}
        declined_by: {type: string, pattern: '^[0-9a-f]{32}$'}
        declined_at: {type: string}
    DiscardedPage:
      type: object
      additionalProperties: true
      required: [epochs, transfers]
      properties:
        epochs:
          type: array
          description: The epochs of the recoveries whose lists this node has.
          items: {type: integer, format: int64}
        transfers:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [epoch, timestamp, code, debit_account_id, credit_account_id, amount, ledger, user_data_128, note]
            properties:
              epoch: {type: integer, format: int64}
              timestamp: {$ref: '#/components/schemas/Digits'}
              code: {type: integer}
              debit_account_id: {$ref: '#/components/schemas/Id'}
              credit_account_id: {$ref: '#/components/schemas/Id'}
              amount: {$ref: '#/components/schemas/Digits'}
              ledger: {type: string}
              user_data_128: {$ref: '#/components/schemas/Id'}
              note: {type: string}
        cursor: {type: string}
    Ledgers:
      type: object
      additionalProperties: true
      required: [ledgers]
      properties:
        epoch:
          type: integer
          format: int64
          description: The group's epoch. A restore, or a rebuild from a survivor, begins the next multiple of 1,000.
        ledgers:
          type: array
          items:
            type: object
            additionalProperties: true
            description: Totals are only shown to callers who may see all its accounts.
            required: [code, id, scale, timestamp, time]
            properties:
              code: {type: string}
              id: {$ref: '#/components/schemas/Digits'}
              scale: {type: integer}
              issue_account: {$ref: '#/components/schemas/Id'}
              registrar: {type: string}
              accounts: {type: integer, format: int64}
              debits_pending: {$ref: '#/components/schemas/Digits'}
              debits_posted: {$ref: '#/components/schemas/Digits'}
              credits_pending: {$ref: '#/components/schemas/Digits'}
              credits_posted: {$ref: '#/components/schemas/Digits'}
              timestamp: {$ref: '#/components/schemas/Digits'}
              time: {type: string}
    Account:
      type: object
      additionalProperties: true
      required: [id, internal_id, owner, ledger, code, flags, debits_pending, debits_posted, credits_pending, credits_posted, user_data_128, user_data_64, user_data_32, timestamp, time, height]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        internal_id: {type: string, pattern: '^0x[0-9a-f]{32}$'}
        name:
          type: string
          description: The UUID or number that it was created with; other participants do not see it.
        owner:
          type: [string, 'null']
          description: Code of the owning participant; null for the operator.
        ledger: {type: string}
        code: {type: integer}
        flags:
          type: array
          items: {type: string}
        restricted:
          type: boolean
          description: Whether only its owner and operators can credit it now, also with `at`. Never listed in `flags`.
        debits_pending: {$ref: '#/components/schemas/Digits'}
        debits_posted: {$ref: '#/components/schemas/Digits'}
        credits_pending: {$ref: '#/components/schemas/Digits'}
        credits_posted: {$ref: '#/components/schemas/Digits'}
        user_data_128: {$ref: '#/components/schemas/Digits'}
        user_data_64: {$ref: '#/components/schemas/Digits'}
        user_data_32: {type: integer, format: int64}
        timestamp: {$ref: '#/components/schemas/Digits'}
        time: {type: string}
        height:
          type: integer
          format: int64
          description: The last batch included in the balances; with `at`, the one that changed them last.
        final:
          type: boolean
          description: Only with `at`. False while transfers can still settle with this or an earlier time.
    Reversal:
      type: object
      additionalProperties: true
      required: [id, result]
      properties:
        id:
          type: string
          description: Id of the opposite transfer.
        attempt:
          type: integer
          description: Number of the attempt, from 1. Always present, except for a partial reversal.
        amount:
          $ref: '#/components/schemas/Digits'
          description: What this reversal has returned; only with `created` and `exists`.
        result:
          type: string
          description: As for a transfer.
        timestamp: {$ref: '#/components/schemas/Digits'}
        first_result: {type: string}
        first_timestamp: {$ref: '#/components/schemas/Digits'}
    TransferState:
      type: object
      additionalProperties: true
      required: [id, state, final]
      properties:
        id: {type: string, description: 'As written; for a reversal of the rest, its internal id.'}
        attempt: {type: integer, description: Only for a reversal of the rest.}
        state:
          type: string
          x-extensible-enum: [settled, conflict, abandoned, refused, waiting, declined, expired, not_found]
          description: With `conflict`, a different transfer has settled or is waiting under this id.
        final: {type: boolean, description: Whether no copy of the row can change the state.}
        result: {type: string, description: 'For `settled`, `conflict` and `refused`.'}
        timestamp: {$ref: '#/components/schemas/Digits'}
        amount: {$ref: '#/components/schemas/Digits'}
        expires_at: {type: string, description: When a waiting request expires.}
        hold:
          type: string
          x-extensible-enum: [open, posted, voided, expired]
          description: Only for a `settled` hold, which stays `settled` after it has ended.
        transfer:
          $ref: '#/components/schemas/Record'
          description: What settled under the id, for a key with the role `read`.
    Identity:
      type: object
      additionalProperties: true
      required: [cluster_id, group, epoch, drill]
      properties:
        cluster_id: {type: string, description: A random UUID. Recoveries and drills keep it.}
        group: {type: string, description: 'The configured name, which unrelated clusters can share.'}
        epoch: {type: integer, format: int64}
        drill: {type: boolean}
    BalanceSheet:
      type: object
      additionalProperties: true
      required: [timestamp, time, final, balances, missing]
      properties:
        timestamp: {$ref: '#/components/schemas/Digits'}
        time: {type: string}
        final:
          type: boolean
          description: False while transfers can still settle with this or an earlier time.
        balances:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [id, debits_pending, debits_posted, credits_pending, credits_posted]
            properties:
              id:
                type: string
                description: As written in the request.
              debits_pending: {$ref: '#/components/schemas/Digits'}
              debits_posted: {$ref: '#/components/schemas/Digits'}
              credits_pending: {$ref: '#/components/schemas/Digits'}
              credits_posted: {$ref: '#/components/schemas/Digits'}
        missing:
          type: array
          description: Ids that did not exist at that time, or that the caller may not see.
          items: {type: string}
    AccountPage:
      type: object
      additionalProperties: true
      required: [accounts, cursor]
      properties:
        accounts:
          type: array
          items: {$ref: '#/components/schemas/Account'}
        cursor: {type: [string, 'null']}
    BalancePage:
      type: object
      additionalProperties: true
      required: [balances, cursor]
      properties:
        balances:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [debits_pending, debits_posted, credits_pending, credits_posted, timestamp, time, number]
            properties:
              debits_pending: {$ref: '#/components/schemas/Digits'}
              debits_posted: {$ref: '#/components/schemas/Digits'}
              credits_pending: {$ref: '#/components/schemas/Digits'}
              credits_posted: {$ref: '#/components/schemas/Digits'}
              timestamp: {$ref: '#/components/schemas/Digits'}
              time: {type: string}
              number: {type: integer, format: int64}
        cursor: {type: [string, 'null']}
    Record:
      type: object
      additionalProperties: true
      description: |
        A stored record. Transfers have all transfer fields; a batch also holds ledgers
        (`ledger_declared`), accounts (`account_created`, `account_restricted`), expiries (`pending_expired`),
        participants (`participant_changed`) and keys (`key_changed`).
      required: [type, timestamp, time, number, height]
      properties:
        cursor: {type: string, description: 'Only in /v1/changes: continues after this record.'}
        type:
          type: string
          x-extensible-enum: [ledger_declared, account_created, transfer_created, transfer_refused, pending_expired, actor_claimed, key_changed, setting_changed, participant_changed, account_restricted]
        id: {$ref: '#/components/schemas/Id'}
        internal_id: {type: string, pattern: '^0x[0-9a-f]{32}$'}
        name:
          type: string
          description: |
            The id as written by the sender; missing for old transfers, and for those sent as binary records without
            names. For an account, its UUID or number.
        note:
          type: string
          description: The sender's note, if any.
        result:
          type: string
          description: |
            `created`, or the result that used up the id.
        debit_account_id: {type: [string, 'null']}
        credit_account_id: {type: [string, 'null']}
        debit_account_name: {type: string, description: 'The `name` of that account, if it has one.'}
        credit_account_name: {type: string, description: 'The `name` of that account, if it has one.'}
        settled: {type: boolean, description: 'Only in a refused transfer, and always false: nothing moved.'}
        abandoned: {type: boolean, description: 'Only in the refusal that abandoned an id, and always true.'}
        reversed_by:
          type: string
          description: Id of the reversal that left nothing of this transfer; only in single reads and lookups.
        reversed_amount:
          $ref: '#/components/schemas/Digits'
          description: The sum of its reversals, if it has any; only in single reads and lookups.
        amount:
          $ref: '#/components/schemas/Digits'
          description: The transferred amount; for a refused transfer, the requested one.
        requested_amount: {$ref: '#/components/schemas/Digits'}
        ledger: {type: string}
        code:
          type: [integer, string]
          description: The code of a transfer or account; for a ledger or participant, its letters.
        scale: {type: integer}
        flags:
          type: array
          items: {type: string}
        restricted:
          type: boolean
          description: Whether an account was created as a restricted one.
        pending_id: {type: [string, 'null']}
        agent: {type: string, description: The agent's account of an escrow.}
        agent_owner: {type: [string, 'null'], description: Code of that account's owner; null for the operator.}
        condition: {type: string, description: The SHA-256 of a hash lock.}
        expires_at: {type: string, description: When an escrow returns to its payer.}
        fulfilment: {type: string, description: The secret with which a hash lock was posted.}
        issue_account: {type: string}
        registrar: {type: string}
        owner: {type: [string, 'null'], description: For an account that was opened for another owner.}
        timeout: {type: integer, format: int64}
        pending_state:
          type: string
          x-extensible-enum: [open, posted, voided, expired]
          description: State of a pending transfer; only in responses with a single transfer, and for open escrows.
        resolved_by:
          $ref: '#/components/schemas/Record'
          description: The post, void or expiry that resolved it; present with `pending_state`, unless that is `open`.
        user_data_128: {$ref: '#/components/schemas/Digits'}
        user_data_64: {$ref: '#/components/schemas/Digits'}
        user_data_32: {type: integer, format: int64}
        submitter:
          type: string
          description: Code of the submitting participant; missing if the request was not signed.
        key:
          type: string
          pattern: '^[0-9a-f]{32}$'
          description: |
            Id of the submitting key, visible to its participant, operators and auditors; missing if the batch does not
            contain it.
        participant:
          type: string
          description: For a key, its participant.
        action: {type: string, x-extensible-enum: [add, rotate, revoke, recover]}
        replaces: {type: string}
        roles:
          type: array
          items: {type: string}
        suspended: {type: boolean}
        recovery_quorum: {type: integer}
        version: {type: integer}
        record:
          type: string
          description: The stored bytes as hex, for types without a JSON form.
        timestamp: {$ref: '#/components/schemas/Digits'}
        time: {type: string}
        number:
          type: integer
          format: int64
          description: Record number in the log, from 0.
        height: {type: integer, format: int64}
    TransferPage:
      type: object
      additionalProperties: true
      required: [transfers, cursor]
      properties:
        transfers:
          type: array
          items: {$ref: '#/components/schemas/Record'}
        cursor: {type: [string, 'null']}
    RefusalPage:
      type: object
      additionalProperties: true
      required: [transfers, cursor, searched_from]
      properties:
        transfers:
          type: array
          items: {$ref: '#/components/schemas/Record'}
        cursor: {type: [string, 'null']}
        searched_from:
          type: string
          pattern: '^[0-9]+$'
          description: Nanoseconds since 1970. The search has not reached earlier records.
    EscrowPage:
      type: object
      additionalProperties: true
      required: [escrows, cursor]
      properties:
        escrows:
          type: array
          items: {$ref: '#/components/schemas/Record'}
        cursor: {type: [string, 'null']}
    HoldPage:
      type: object
      additionalProperties: true
      required: [holds, cursor]
      properties:
        holds:
          type: array
          items: {$ref: '#/components/schemas/Record'}
        cursor: {type: [string, 'null']}
    TransferLookup:
      type: object
      additionalProperties: true
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            description: Has only the id if there is no such thing, or the sender may not see it.
            additionalProperties: true
            required: [id]
            properties:
              id: {type: string, description: As written in the request.}
              transfer: {$ref: '#/components/schemas/Record'}
    AccountLookup:
      type: object
      additionalProperties: true
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            description: Has only the id if there is no such thing, or the sender may not see it.
            additionalProperties: true
            required: [id]
            properties:
              id: {type: string, description: As written in the request.}
              account: {$ref: '#/components/schemas/Account'}
    HistoryLookup:
      type: object
      additionalProperties: true
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            description: Has only the id if there is no such thing, or the sender may not see it.
            additionalProperties: true
            required: [id]
            properties:
              id: {type: string, description: As written in the request.}
              transfers:
                type: array
                items: {$ref: '#/components/schemas/Record'}
              cursor:
                description: 'Continues in `GET /v1/accounts/{id}/transfers`.'
                type: [string, 'null']
    SumPage:
      type: object
      additionalProperties: true
      required: [sums, cursor]
      properties:
        sums:
          type: array
          items: {$ref: '#/components/schemas/Sum'}
        cursor: {type: [string, 'null']}
    Sum:
      type: object
      additionalProperties: true
      required: [ledger, group, count, sum]
      properties:
        ledger: {type: string}
        group:
          type: [string, 'null']
          description: A code, a day (2026-03-01), a month (2026-03) or an account; null without `group_by`.
        count: {type: integer, format: int64}
        sum: {$ref: '#/components/schemas/Digits'}
    ChangePage:
      type: object
      additionalProperties: true
      required: [changes, cursor, more]
      properties:
        changes:
          type: array
          items: {$ref: '#/components/schemas/Record'}
        cursor: {type: string, description: The value of `after` for the next request.}
        more: {type: boolean, description: False if the page reaches the newest settled record.}
    BatchRecords:
      type: object
      additionalProperties: true
      required: [height, records]
      properties:
        height: {type: integer, format: int64}
        records:
          type: array
          items: {$ref: '#/components/schemas/Record'}
    Batch:
      type: object
      additionalProperties: true
      required: [height, term, epoch, rules_version, first_number, count, timestamp, time, closes_unit, hash, previous_hash, merkle_root, refused_digest, side_digest, header, records]
      properties:
        height: {type: integer, format: int64}
        term: {type: integer, format: int64}
        epoch: {type: integer, format: int64}
        rules_version: {type: integer}
        first_number: {type: integer, format: int64}
        count: {type: integer}
        timestamp: {$ref: '#/components/schemas/Digits'}
        time: {type: string}
        closes_unit: {type: boolean}
        hash: {$ref: '#/components/schemas/Hash'}
        previous_hash: {$ref: '#/components/schemas/Hash'}
        merkle_root: {$ref: '#/components/schemas/Hash'}
        refused_digest: {$ref: '#/components/schemas/Hash'}
        side_digest: {$ref: '#/components/schemas/Hash'}
        header:
          type: string
          description: The header's bytes as hex; their SHA-256 is `hash`.
        records:
          type: string
          description: Path of the records.
    BatchPage:
      type: object
      additionalProperties: true
      required: [batches, after]
      properties:
        batches:
          type: array
          items: {$ref: '#/components/schemas/Batch'}
        after: {type: integer, format: int64}
    Proof:
      type: object
      additionalProperties: true
      required: [number, tree_size, record, path, batch]
      properties:
        number: {type: integer, format: int64}
        tree_size: {type: integer, format: int64}
        record: {type: string, pattern: '^[0-9a-f]{352}$'}
        path:
          type: array
          items: {$ref: '#/components/schemas/Hash'}
        batch: {$ref: '#/components/schemas/Batch'}
    ArchiveState:
      type: object
      description: A ledger node's archive, or its copy. Only for operators and auditors.
      additionalProperties: true
      required: [state]
      properties:
        state: {type: string, description: "`ok`, `failing`, or `off` if none is configured."}
        address: {type: string}
        height: {type: integer, format: int64, description: Of its last batch; missing while it cannot be read.}
        age_ms: {type: integer, format: int64, description: Age of the oldest batch that it lacks; 0 if none.}
        verified_at: {type: string, description: When it had last been reread completely; missing if never.}
        problem: {type: string}
    Status:
      type: object
      additionalProperties: true
      required: [ready, node, role, version, group, epoch, term, settled_height, applied_height, sealed_height, sealed_hash, journalled_height, journal, journal_lag_batches, journal_lag_bytes, public_log, records, accounts, open_pending_transfers, timestamp, time, clock_behind_ns, heap_used_bytes, index_off_heap_bytes]
      properties:
        ready: {type: boolean}
        not_ready_because: {type: string}
        node: {type: string}
        role: {type: string}
        version: {type: string}
        commit: {type: string, description: The commit from which this node was built; missing if the build does not know.}
        members:
          type: array
          description: The members of a cluster. A commit is missing until a node has reported it.
          items:
            type: object
            additionalProperties: true
            required: [node]
            properties:
              node: {type: integer}
              commit: {type: string}
        upgrade_waits_for:
          type: array
          items: {type: integer}
          description: |
            Nodes that still run an earlier release, or are down and have not reported a newer one; missing once the
            upgrade is complete. Until then, new participants, partial reversals and blocks of guarded accounts are
            refused with upgrade_unfinished.
        group: {type: string}
        epoch: {type: integer, format: int64}
        term: {type: integer, format: int64}
        settled_height: {type: integer, format: int64}
        applied_height: {type: integer, format: int64}
        sealed_height: {type: integer, format: int64}
        sealed_hash: {type: string}
        journalled_height: {type: integer, format: int64}
        journal: {type: string}
        journal_lag_batches: {type: integer, format: int64}
        journal_lag_bytes: {type: integer, format: int64}
        public_log: {type: string, description: 'How many records are signed, or why nothing is.'}
        public_log_size: {type: integer, format: int64, description: Records that the newest checkpoint covers.}
        witnesses:
          type: array
          description: The witnesses of the public log. Only the leader reports their problems.
          items:
            type: object
            additionalProperties: true
            required: [name, signed_size, disputes]
            properties:
              name: {type: string}
              signed_size: {type: integer, format: int64, description: Records under its last signature; 0 if none is known.}
              signed_at: {type: string, description: Time of that signature.}
              problem: {type: string, description: Why it did not sign when it was last asked.}
              disputes: {type: boolean, description: Whether it claims to have signed another history.}
        records: {type: integer, format: int64}
        accounts: {type: integer, format: int64}
        open_pending_transfers: {type: integer, format: int64}
        pay_outs_held:
          type: boolean
          description: True from a recovery until an operator confirms it; missing on a gateway.
        drill:
          type: boolean
          description: True on the folder of `recover --drill`, whose transfers are only tests; missing on a gateway.
        voters: {type: integer, description: Voting members as this node knows them; missing on a gateway.}
        voters_expected: {type: integer, description: Nodes in its list of peers that were not removed; missing on a gateway.}
        archive: {$ref: '#/components/schemas/ArchiveState'}
        archive_copy: {$ref: '#/components/schemas/ArchiveState'}
        policies_lost:
          type: integer
          description: Guarded accounts whose policy is lost. Only for operators and auditors.
        policies_lost_accounts:
          type: array
          description: The first 100 of them.
          items: {type: string}
        pending_transfers_limit:
          type: integer
          description: How many can be open while this node leads; missing on a gateway.
        pending_shares:
          type: array
          description: Open pending transfers by the owner of the debit account. A participant sees only its own.
          items:
            type: object
            additionalProperties: true
            required: [participant, number, open, limit]
            properties:
              participant: {type: string}
              number: {type: integer, description: Identifies the participant in the metrics.}
              open: {type: integer}
              limit: {type: integer, description: How many it can have open while the others keep theirs.}
        timestamp: {$ref: '#/components/schemas/Digits'}
        time: {type: string}
        clock_behind_ns: {type: integer, format: int64}
        heap_used_bytes: {type: integer, format: int64}
        index_off_heap_bytes: {type: integer, format: int64}
        disk_free_bytes: {type: integer, format: int64, description: For the data folder.}
    Activity:
      type: object
      additionalProperties: true
      required: [interval_seconds, samples]
      properties:
        interval_seconds: {type: integer}
        samples:
          type: array
          items: {$ref: '#/components/schemas/ActivitySample'}
    ActivitySample:
      type: object
      additionalProperties: true
      description: State of the node at one time, and its activity since the previous sample.
      required: [timestamp, time, transfers_per_second, latency_p50_us, latency_p99_us, settled_height, sealed_height, journalled_height, open_pending_transfers, heap_used_bytes, disk_free_bytes]
      properties:
        timestamp: {$ref: '#/components/schemas/Digits'}
        time: {type: string}
        transfers_per_second: {type: number, format: double, description: 'Settled by the group, and applied here.'}
        latency_p50_us:
          type: [integer, 'null']
          format: int64
          description: Median latency of successful `POST /v1/transfers` requests to this node; null if there were none.
        latency_p99_us: {type: [integer, 'null'], format: int64}
        settled_height: {type: integer, format: int64}
        sealed_height: {type: integer, format: int64}
        journalled_height: {type: integer, format: int64}
        open_pending_transfers: {type: integer, format: int64}
        heap_used_bytes: {type: integer, format: int64}
        disk_free_bytes: {type: integer, format: int64}
        stages: {$ref: '#/components/schemas/ActivityStages'}
    ActivityStages:
      type: object
      additionalProperties: true
      description: |
        Means since the previous sample, only for callers who may read `/metrics`. A field is absent if this node
        measured nothing for it.
      properties:
        mean_us:
          type: object
          additionalProperties: {type: number, format: double}
          description: |
            Microseconds that a request with transfers spent in each stage: `authentication`, `decode`, `to_actor`,
            `to_leader`, `ingress`, `log_fsync`, `log_majority`, `apply` and `response`.
        seal_us: {type: number, format: double, description: Per batch. No caller waits for it.}
        journal_us: {type: number, format: double, description: Per batch. No caller waits for it.}
        rows_per_batch: {type: number, format: double, description: Measured by the leader.}
        messages_per_transfer:
          type: number
          format: double
          description: Messages that this node sent to other nodes, for each transfer that the cluster settled.
    NewMember:
      type: object
      additionalProperties: false
      required: [node, address]
      properties:
        node: {type: integer, minimum: 1, maximum: 65535}
        address: {type: string, description: 'host:port of its remoting'}
        version: {type: string, description: Of the view that is changed; required of a change that is signed or asked for by certificate.}
    NewLeader:
      type: object
      additionalProperties: false
      required: [node]
      properties:
        node: {type: integer, minimum: 1, maximum: 65535}
        version: {type: string, description: Of the view that is changed; required of a change that is signed or asked for by certificate.}
    Cluster:
      type: object
      additionalProperties: true
      required: [self, leader, term, version, commit_index, nodes]
      properties:
        self: {type: integer, description: The node that was asked.}
        leader: {type: integer, description: The node that leads; 0 while none is known.}
        term: {type: integer, format: int64}
        version: {type: string, description: Names leader and members as they stand; never the same again once either has changed.}
        commit_index: {type: integer, format: int64, description: Settled up to this log entry.}
        nodes:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [node, role, voter, address, url, active]
            properties:
              node: {type: integer}
              role: {type: string, x-extensible-enum: [leader, follower, learner]}
              voter: {type: boolean}
              address: {type: string, description: host:port of its remoting; empty where there is none.}
              url: {type: string, description: Where its HTTP is; empty while not known.}
              match_index: {type: integer, format: int64, description: Its log equals the leader's up to here; given where it is known.}
              active: {type: boolean, description: Whether it was heard of lately.}
              commit: {type: string, description: The commit from which it was built; given where it is known.}
    Health:
      type: object
      additionalProperties: true
      required: [status]
      properties:
        status: {type: string, x-extensible-enum: [live, ready]}
        role:
          type: string
          description: The node's current role if it is ready, as in its status.
    Problem:
      type: object
      additionalProperties: true
      description: RFC 9457. `code` is stable and intended for programs; `detail` is for people.
      required: [type, title, status, code, detail]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        code: {type: string, pattern: '^[a-z0-9_]+$'}
        detail: {type: string}
        field:
          type: string
          description: The field, parameter or header that broke the rule.
        row:
          type: integer
          description: Index of the row, from 0.
        value:
          type: string
          description: The refused value, truncated to 80 characters.
        rule: {type: string}
        retry_after_ms: {type: integer, format: int64}
        retry_safe:
          type: boolean
          description: Whether the same request may be resent; nothing settles twice.
        rows:
          type: integer
          description: With `outcome_unknown`, the number of rows sent.
        found:
          type: array
          description: With `outcome_unknown`, the rows known to have settled.
          items:
            type: object
            additionalProperties: true
            required: [row, id, result, timestamp]
            properties:
              row: {type: integer}
              id: {type: string}
              result: {type: string}
              timestamp: {$ref: '#/components/schemas/Digits'}
