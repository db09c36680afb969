package io.tallystick.nostro.load;

import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.BankMessages;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.OrderReturn;
import io.tallystick.nostro.message.OrderStatus;
import io.tallystick.nostro.message.OriginalOrder;
import io.tallystick.nostro.message.RecallAnswer;
import io.tallystick.nostro.message.ReportHead;
import io.tallystick.nostro.message.StatementBalances;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.approval.ShownRows;
import io.tallystick.program.currency.Money;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a bank's file to its approver. Refuses accounts that the table does not name. */
final class ShownMessages implements BankMessages {
  private final BankTables tables;
  private final ToIntFunction<String> scales;
  private final ShownRows rows;
  private String currency = "";

  ShownMessages(BankTables tables, ToIntFunction<String> scales, ShownRows rows) {
    this.tables = tables;
    this.scales = scales;
    this.rows = rows;
  }

  @Override
  public void begin(ReportHead head) {
    Nostro nostro = tables.ofAccount(head.account(), head.currency());
    currency = nostro.currency();
    rows.name(nostro.name());
    String kind =
        switch (head.kind()) {
          case STATEMENT -> "Statement";
          case NOTICE -> "Notice";
          case INTRADAY -> "Intraday report";
        };
    rows.add("%s \"%s\" of the account %s.".formatted(kind, head.id(), nostro.name()));
  }

  @Override
  public void entry(BankEntry entry) {
    if (entry.isBooked()) {
      boolean isDebit = entry.signed() < 0;
      rows.count(
          isDebit ? "debits" : "credits", currency, entry.amount(), scales.applyAsInt(currency));
      add(isDebit ? "Debit" : "Credit", entry);
      entry.details().forEach(part -> add("Part", part));
    }
  }

  private void add(String kind, BankEntry entry) {
    Counterparty party = entry.counterparty();
    rows.add(
        "%s of %s, counterparty %s, references %s."
            .formatted(
                kind,
                amount(entry.amount(), currency),
                quoted(Stream.of(party.name(), party.bic(), party.account())),
                quoted(Stream.concat(entry.references().stream(), Stream.of(entry.text())))));
  }

  @Override
  public void end(StatementBalances balances) {
    balances
        .closing()
        .ifPresent(
            closing ->
                rows.add(
                    "Closing balance on %s: %s."
                        .formatted(closing.date(), amount(closing.amount(), currency))));
  }

  @Override
  public void status(OrderStatus status) {
    rows.add("Status %s of the order %s.".formatted(status.status(), order(status.original())));
  }

  @Override
  public void returned(OrderReturn money) {
    rows.count("returns", money.currency(), money.amount(), scales.applyAsInt(money.currency()));
    rows.add(
        "Return of %s of the order %s."
            .formatted(amount(money.amount(), money.currency()), order(money.original())));
  }

  @Override
  public void resolved(RecallAnswer answer) {
    rows.add(
        "Status %s from %s of the recall %s of the order %s."
            .formatted(
                answer.status(),
                quoted(Stream.concat(Stream.of(answer.sender()), answer.originators().stream())),
                quoted(Stream.of(answer.caseId())),
                order(answer.original())));
  }

  private String amount(long minorUnits, String code) {
    return code + ' ' + Money.format(minorUnits, scales.applyAsInt(code));
  }

  private static String order(OriginalOrder order) {
    return quoted(
        Stream.of(order.instruction(), order.messageId(), order.endToEndId(), order.uetr()));
  }

  private static String quoted(Stream<String> parts) {
    return parts
        .filter(part -> !part.isEmpty())
        .distinct()
        .collect(Collectors.joining(" ", "\"", "\""));
  }
}
