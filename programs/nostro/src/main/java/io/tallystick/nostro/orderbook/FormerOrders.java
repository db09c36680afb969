package io.tallystick.nostro.orderbook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.nostro.money.BankAccounts;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderProgress.Fact;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook.Step;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the steps of orders in the form of releases up to b8628f67. That form holds only the state.
 * Whether the bank has booked a refunded order follows from the account's entries.
 */
final class FormerOrders {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, Fact> PURPOSES =
      Map.of("ORDER_EXECUTED", Fact.DEBITED, "ORDER_RETURNED", Fact.CREDITED);

  private final Ledger ledger;
  private final BankAccounts accounts;
  private final Map<String, Entries> byAccount = new HashMap<>();

  /** Entries that concern orders, from a time on. */
  private record Entries(long fromNs, Map<String, List<Settled>> byPayOut) {}

  FormerOrders(Ledger ledger, BankAccounts accounts) {
    this.ledger = ledger;
    this.accounts = accounts;
  }

  /**
   * The progress after each state and entry, oldest first.
   *
   * @param states the order's rows of that form, the first one included
   * @param toNs when the first step of today's form settled
   */
  List<Step> steps(PaymentOrder order, List<Settled> states, long toNs) {
    List<Settled> rows = new ArrayList<>(states);
    if (state(states.get(states.size() - 1)).isMoneyBack()) {
      rows.addAll(entries(order, states.get(0).timestampNs()));
      rows.removeIf(row -> row.timestampNs() >= toNs);
      rows.sort(Comparator.comparingLong(Settled::timestampNs));
    }
    List<Step> steps = new ArrayList<>();
    OrderProgress progress = OrderProgress.NEW;
    for (Settled row : rows) {
      progress =
          row.code() == Codes.BANK_STATE
              ? after(progress, state(row), order.amount())
              : progress.with(PURPOSES.get(note(row).path("purpose").asText()));
      steps.add(new Step(row.timestampNs(), progress));
    }
    return steps;
  }

  private static OrderProgress after(OrderProgress before, OrderState state, long amount) {
    OrderProgress next = new OrderProgress(state, state.isMoneyBack() ? amount : 0, before.facts());
    return switch (state) {
      // The status was not kept, and may have been a settlement.
      case ACCEPTED -> next.with(Fact.SETTLED);
      case EXECUTED -> next.with(Fact.DEBITED);
      case ORDERED, REJECTED, RETURNED -> next;
    };
  }

  private static OrderState state(Settled row) {
    return OrderState.numbered(row.data().data32());
  }

  private synchronized List<Settled> entries(PaymentOrder order, long fromNs) {
    String account = accounts.bank(order.nostro());
    Entries known = byAccount.get(account);
    if (known == null || known.fromNs() > fromNs) {
      known = read(account, fromNs);
      byAccount.put(account, known);
    }
    return known.byPayOut().getOrDefault(order.payOut(), List.of());
  }

  private Entries read(String account, long fromNs) {
    Map<String, List<Settled>> byPayOut = new HashMap<>();
    ledger.transfersOf(
        account,
        fromNs,
        Long.MAX_VALUE,
        row -> {
          // Parsed only if needed, since there may be 100,000 entries.
          if (row.code() == Codes.BANK_ENTRY && row.note().contains("\"purpose\":\"ORDER_")) {
            JsonNode note = note(row);
            if (PURPOSES.containsKey(note.path("purpose").asText())) {
              String payOut = note.path("subject").asText();
              byPayOut.computeIfAbsent(payOut, any -> new ArrayList<>()).add(row);
            }
          }
        });
    return new Entries(fromNs, byPayOut);
  }

  private static JsonNode note(Settled entry) {
    try {
      return JSON.readTree(entry.note());
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
