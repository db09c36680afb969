package io.tallystick.nostro.money;

import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.AccountDraft;
import java.util.List;
import java.util.Set;

/** Names of the accounts of a program's settlement banks. */
public final class BankAccounts {
  private static final int CODE = 900;

  private final String program;

  public BankAccounts(String program) {
    this.program = program;
  }

  /** The nostro account as the bank sees it: its balance is that of the statements. */
  public String bank(Nostro nostro) {
    return bankPrefix() + nostro.name();
  }

  public String bankPrefix() {
    return program + "-bank:";
  }

  /** Counterpart of {@link #bank}. */
  public String world(Nostro nostro) {
    return program + "-world:" + nostro.name();
  }

  /** Suspense: money not yet attributed to a member. */
  public String suspense(String currency) {
    return program + "-suspense:" + currency;
  }

  /** Credits that the bank has booked with a later value date. */
  public String forward(Nostro nostro) {
    return program + "-forward:" + nostro.name();
  }

  /** Negative by a member's debt after the bank has reversed a pay-in that was already spent. */
  public String owes(String member, String currency) {
    return program + "-owes:" + member + ':' + currency;
  }

  /** The network's income and charges on a nostro account, unless the network is a member. */
  public AccountDraft network(Nostro nostro) {
    return new AccountDraft(
        program + "-network:" + nostro.name(), nostro.currency(), CODE, Set.of("history"));
  }

  public List<AccountDraft> of(Nostro nostro) {
    return List.of(
        new AccountDraft(bank(nostro), nostro.currency(), CODE, Set.of("history")),
        new AccountDraft(world(nostro), nostro.currency(), CODE, Set.of()),
        new AccountDraft(forward(nostro), nostro.currency(), CODE, Set.of("history")),
        new AccountDraft(suspense(nostro.currency()), nostro.currency(), CODE, Set.of("history")));
  }

  AccountDraft debt(String member, String currency) {
    return new AccountDraft(
        owes(member, currency), currency, CODE, Set.of("credits_must_not_exceed_debits"));
  }
}
