package io.tallystick.cards.app.mailbox;

import io.tallystick.cards.scheme.table.SettlementDay;
import io.tallystick.cards.scheme.window.FundingTotal;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.Money;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What a debtor has to pay in for a window, by when, and where.
 *
 * @param amount its net in minor units
 * @param total as of the time of writing
 * @param day empty if the operator decides when the window settles
 * @param nostro empty if the network has no account in the table {@code nostros}
 */
record FundingNotice(
    String member,
    int window,
    String currency,
    long amount,
    FundingTotal total,
    Optional<SettlementDay> day,
    Optional<Nostro> nostro) {

  String fileName() {
    return member + '-' + currency + '-' + window + ".funding.csv";
  }

  void writeTo(OutputStream out) throws IOException {
    TableWriter table = TableWriter.plain(new OutputStreamWriter(out, StandardCharsets.UTF_8));
    table.row(
        "member",
        "window",
        "currency",
        "amount",
        "settlement_day",
        "deadline",
        "bic",
        "account",
        "reference",
        "debt",
        "earlier_windows",
        "funds",
        "total");
    table.row(
        member,
        Integer.toString(window),
        currency,
        decimal(amount),
        day.map(one -> one.day().toString()).orElse(""),
        day.map(one -> one.fundingUntil().toString()).orElse(""),
        nostro.map(Nostro::bic).orElse(""),
        nostro.map(Nostro::account).orElse(""),
        member + "/window-" + window,
        decimal(total.debt()),
        decimal(total.earlier()),
        decimal(total.funds()),
        decimal(total.total()));
    table.flush();
  }

  private String decimal(long minorUnits) {
    return BigDecimal.valueOf(minorUnits, Money.scale(currency)).toPlainString();
  }
}
