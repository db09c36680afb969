package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.orderbook.OrderBook;
import java.time.LocalDate;
import java.util.List;

/**
 * A nostro account at one moment.
 *
 * @param findings its open items
 * @param orders for which the bank has yet to book something
 * @param typed manual pay-ins and draws that no entry is matched with
 * @param difference minor units that the bank has beyond members' money and all other items
 * @param answersForAll whether it shows what the accounts of its currency and use have in common:
 *     manual pay-ins, draws and the difference
 * @param today in the account's time zone, by the ledger's clock
 */
public record Standing(
    NostroBooks books,
    List<Finding> findings,
    List<OrderBook.InFlight> orders,
    List<Typed> typed,
    long difference,
    boolean answersForAll,
    LocalDate today) {}
