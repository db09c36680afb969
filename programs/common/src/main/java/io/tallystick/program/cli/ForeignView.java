package io.tallystick.program.cli;

import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.tables.TextTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The foreign transfers and holds on a program's accounts, as text and as JSON. */
public final class ForeignView {
  private final Program program;
  private final List<ForeignActivity> found;
  private final List<ForeignActivity> full;
  private final Map<String, Integer> scales;

  /** Searches the ledger. */
  ForeignView(Ledger ledger, Program program, Ledger.Search search) {
    this.program = program;
    List<ForeignActivity> all =
        ledger.foreign(search).stream().filter(one -> one.concerns(program)).toList();
    this.found = all.stream().filter(ForeignActivity::needsQuarantine).toList();
    this.full = all.stream().filter(one -> Turnover.isFull(one.balances())).toList();
    Set<String> currencies =
        all.stream()
            .map(ForeignActivity::ledger)
            .filter(code -> !code.equals(Ops.LEDGER))
            .collect(Collectors.toSet());
    this.scales = currencies.isEmpty() ? Map.of() : ledger.scales(currencies);
  }

  List<ForeignActivity> found() {
    return found;
  }

  /** A command of the program, such as {@code ./tallystick cards posting check}. */
  String command(String name) {
    return "./tallystick " + program.name().toLowerCase(Locale.ROOT) + ' ' + name;
  }

  /** One line for each account on which foreign activity affects a balance. */
  public static List<String> warnings(Ledger ledger, Program program) {
    ForeignView view = new ForeignView(ledger, program, Ledger.Search.QUICK);
    return Stream.concat(
            view.found.stream()
                .filter(one -> one.amount() != 0 || one.isHeld())
                .map(one -> view.summary(one) + ". See " + view.command("posting check")),
            view.fullAccounts().stream())
        .toList();
  }

  /** One line for each full account, with the remedy. */
  List<String> fullAccounts() {
    return full.stream()
        .map(
            one ->
                "%s is full: it can take only %s more in credits and %s in debits. %s: see %s"
                    .formatted(
                        one.account(),
                        amount(Turnover.creditRoom(one.balances()), one.ledger()),
                        amount(Turnover.debitRoom(one.balances()), one.ledger()),
                        "Quarantine cannot undo that; move its business to a new account",
                        "docs/cards/accounts.md#full-accounts"))
        .toList();
  }

  /** Such as {@code pos:B:EUR: unauthorised credit of 5.00 EUR by bank-b, not counted}. */
  String summary(ForeignActivity activity) {
    List<String> parts = new ArrayList<>();
    if (activity.count() > 0) {
      parts.add(
          "unauthorised %s of %s%s, not counted"
              .formatted(
                  activity.amount() < 0 ? "debit" : "credit",
                  amount(Math.abs(activity.amount()), activity.ledger()),
                  submitters(activity.transfers())));
    }
    if (activity.isHeld() || !activity.holds().isEmpty()) {
      parts.add(
          (activity.isClosed() ? "closed by an unauthorised hold" : "unauthorised hold")
              + submitters(activity.holds()));
    }
    return activity.account() + ": " + String.join("; ", parts);
  }

  private static String submitters(List<ForeignTransfer> transfers) {
    String codes =
        transfers.stream()
            .map(ForeignTransfer::submitter)
            .filter(code -> !code.isEmpty())
            .distinct()
            .collect(Collectors.joining(", "));
    return codes.isEmpty() ? "" : " by " + codes;
  }

  /** Minor units with their currency. */
  String amount(long minorUnits, String ledger) {
    return Money.format(minorUnits, scales.getOrDefault(ledger, 0)) + ' ' + ledger;
  }

  TextTable table() {
    TextTable table =
        new TextTable(
            "account", "kind", "amount", "other account", "code", "submitter", "time", "id");
    for (ForeignActivity activity : found) {
      activity.transfers().forEach(one -> addRow(table, activity.account(), "", one));
      activity.holds().forEach(one -> addRow(table, activity.account(), "held ", one));
    }
    return table;
  }

  private void addRow(TextTable table, String account, String held, ForeignTransfer transfer) {
    boolean isCredit = transfer.movement().credit().equals(account);
    table.row(
        account,
        held + (isCredit ? "credit" : "debit"),
        amount(transfer.movement().amount(), transfer.movement().ledger()),
        isCredit ? transfer.movement().debit() : transfer.movement().credit(),
        Integer.toString(transfer.code()),
        transfer.submitter().isEmpty() ? "(unsigned)" : transfer.submitter(),
        time(transfer).truncatedTo(ChronoUnit.SECONDS).toString(),
        transfer.id().toReference());
  }

  /** One object for each account. */
  Listing<?> accounts() {
    return Listing.of(found)
        .field("account", ForeignActivity::account)
        .field("ledger", ForeignActivity::ledger)
        .amountField("amount", ForeignActivity::amount)
        .field("count", ForeignActivity::count)
        .field("held", ForeignActivity::isHeld)
        .field("closed", ForeignActivity::isClosed)
        .field("transfers", one -> transfers(one.transfers()))
        .field("holds", one -> transfers(one.holds()));
  }

  private static Listing<?> transfers(List<ForeignTransfer> transfers) {
    return Listing.of(transfers)
        .field("id", one -> one.id().toReference())
        .field("debit_account_id", one -> one.movement().debit())
        .field("credit_account_id", one -> one.movement().credit())
        .amountField("amount", one -> one.movement().amount())
        .field("code", ForeignTransfer::code)
        .field("submitter", one -> one.submitter().isEmpty() ? null : one.submitter())
        .field("time", ForeignView::time);
  }

  public static Instant time(ForeignTransfer transfer) {
    return Instant.ofEpochSecond(0, transfer.timestampNs());
  }
}
