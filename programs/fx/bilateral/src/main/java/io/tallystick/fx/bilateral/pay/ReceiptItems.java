package io.tallystick.fx.bilateral.pay;

import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.rules.ReceiptRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Receipts that settle nothing, as open items of their nostro accounts. */
public final class ReceiptItems {
  private ReceiptItems() {}

  public static Map<String, List<OpenItem>> byCurrency(BilateralDesk desk) {
    Map<String, List<OpenItem>> items = new HashMap<>();
    desk.openItems()
        .forEach(
            (receipt, doubt) ->
                items
                    .computeIfAbsent(receipt.amount().currency(), any -> new ArrayList<>())
                    .add(item(desk, receipt, doubt)));
    return items;
  }

  private static OpenItem item(BilateralDesk desk, Receipt receipt, ReceiptRules.Doubt doubt) {
    DeskTables tables = desk.timetable().tables();
    ZoneId zone = tables.cutOffs().get(receipt.amount().currency()).zone();
    return new OpenItem(
        receipt.name(),
        ItemKind.UNAPPLIED,
        LocalDate.ofInstant(Instant.ofEpochSecond(0, receipt.bookedNs()), zone),
        receipt.rest().minor(),
        new Counterparty(
            "", tables.members().get(receipt.counterparty()).bic(), receipt.counterparty()),
        receipt.remittance(),
        doubt.text(),
        receipt.counterparty(),
        /* isAlarm= */ false,
        /* disputed= */ 0);
  }
}
