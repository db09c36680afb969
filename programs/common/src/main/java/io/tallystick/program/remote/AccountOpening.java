package io.tallystick.program.remote;

import io.tallystick.base.Checks;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Quarantine;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Opens the programs' ledgers and accounts on a server. */
final class AccountOpening {
  private final LedgerClient client;
  private final OwnAccounts own;

  AccountOpening(LedgerClient client, OwnAccounts own) {
    this.client = client;
    this.own = own;
  }

  Map<String, Integer> scales(Set<String> ledgers) {
    declare(ledgers);
    return client.ledgers().stream()
        .filter(ledger -> ledgers.contains(ledger.code()))
        .collect(Collectors.toMap(LedgerInfo::code, LedgerInfo::scale));
  }

  void open(List<AccountDraft> accounts) {
    declare(accounts.stream().map(AccountDraft::ledger).collect(Collectors.toSet()));
    for (int from = 0; from < accounts.size(); from += Ledger.ROWS_MAX) {
      List<AccountDraft> part =
          accounts.subList(from, Math.min(accounts.size(), from + Ledger.ROWS_MAX));
      own.open(part.stream().map(AccountOpening::account).toList());
    }
  }

  /** Requests only missing ledgers, since only an operator may declare them. */
  private void declare(Set<String> ledgers) {
    Set<String> missing = new HashSet<>(ledgers);
    client.ledgers().forEach(ledger -> missing.remove(ledger.code()));
    for (String ledger : missing) {
      if (ledger.equals(Ops.LEDGER)) {
        client.createLedger(new LedgerInfo(Ops.NUMBER, Ops.LEDGER, 0));
      } else {
        client.createLedger(ledger);
      }
    }
  }

  static NewAccount account(AccountDraft draft) {
    Checks.that(
        AccountKind.isOfProgram(draft.name(), draft.kind())
            || Quarantine.isAccount(draft.name())
            || CardholderAccounts.includes(draft.name()),
        "AccountKind lists every account that a program opens");
    return new NewAccount(
        draft.name(),
        draft.ledger(),
        draft.kind(),
        draft.flags().stream().map(AccountFlag::of).collect(Collectors.toSet()),
        UserData.NONE);
  }
}
