package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.money.Debts.Debt;
import java.util.List;

/**
 * What waits on one nostro account, in figures that are cheap enough for pages to poll.
 *
 * @param unansweredOrders payment orders that the bank has neither answered nor executed
 * @param debts of the members whose money has passed through the account
 */
public record Backlog(int openItems, int unansweredOrders, List<Debt> debts) {}
