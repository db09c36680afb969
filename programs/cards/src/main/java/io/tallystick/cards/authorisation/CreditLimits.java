package io.tallystick.cards.authorisation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.window.Exposure;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Posting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps original credits within their acquirer's headroom for refunds. Thread-safe.
 *
 * <p>A credit is reserved first and verified afterwards, so the ledger's order decides among
 * acceptors. A refund or pay-out that was judged before the reservation may still be on its way to
 * the ledger. Taking the acquirer's {@linkplain Ids#refundTurn turn} makes it fail, and be judged
 * again. If every credit did that, a steady stream would starve the acquirer's clearing files, so
 * an acceptor takes a turn only for each sixteenth of the headroom.
 */
public final class CreditLimits {
  private final LedgerCalls calls;

  /** By acquirer's account: the minor units that were approved without a turn since the last. */
  private final Map<String, Long> sinceTurn = new HashMap<>();

  private final Set<String> openAccounts = ConcurrentHashMap.newKeySet();

  public CreditLimits(LedgerCalls calls) {
    this.calls = calls;
  }

  /** Whether an acquirer has the account for its reservations, which an acceptor cannot open. */
  public CompletableFuture<Boolean> hasAccount(String acquirer, String currency) {
    String account = CreditAccounts.of(acquirer, currency);
    if (openAccounts.contains(account)) {
      return completedFuture(true);
    }
    return calls.read(
        ledger -> {
          openAccounts.addAll(ledger.cardholderBalances(List.of(account)).keySet());
          return openAccounts.contains(account);
        });
  }

  /** Whether an amount in minor units fits now. It keeps most declines from reserving anything. */
  public CompletableFuture<Boolean> fits(Cap cap, long amount) {
    return headroom(cap, Ledger.NOW).thenApply(headroom -> amount <= headroom);
  }

  /**
   * Whether a reserved amount fits beside the earlier reservations.
   *
   * @param atNs a time just before its reservation, in nanoseconds since 1970
   */
  public CompletableFuture<Boolean> verify(Cap cap, long amount, long atNs) {
    return headroom(cap, atNs)
        .thenCompose(
            headroom ->
                amount > headroom || passesWithoutTurn(cap, amount, headroom)
                    ? completedFuture(amount <= headroom)
                    : verifyAfterTurn(cap, amount, atNs));
  }

  private CompletableFuture<Long> headroom(Cap cap, long atNs) {
    return calls.read(ledger -> cap.stopAt() - Exposure.read(ledger, cap, atNs).unfunded());
  }

  private synchronized boolean passesWithoutTurn(Cap cap, long amount, long headroom) {
    long sum = sinceTurn(cap) + amount;
    boolean passes = sum <= headroom / IssuerLimits.HEADROOM_PARTS;
    if (passes) {
      sinceTurn.put(account(cap), sum);
    }
    return passes;
  }

  private synchronized long sinceTurn(Cap cap) {
    return sinceTurn.getOrDefault(account(cap), 0L);
  }

  private synchronized void turnTaken(Cap cap, long covered) {
    sinceTurn.put(account(cap), Math.max(0, sinceTurn(cap) - covered));
  }

  private static String account(Cap cap) {
    return CreditAccounts.of(cap.member(), cap.currency());
  }

  private CompletableFuture<Boolean> verifyAfterTurn(Cap cap, long amount, long atNs) {
    long covered = sinceTurn(cap);
    return calls
        .read(ledger -> nextTurn(ledger, cap.member()))
        .thenCompose(turn -> calls.submit(List.of(turn)))
        .thenCompose(
            results -> {
              // If another program has taken this turn, that has the same effect.
              RowResult turn = results.get(0);
              if (!turn.isSettled() && !turn.isTakenOtherwise()) {
                throw MessageRows.unexpected(turn);
              }
              turnTaken(cap, covered);
              return headroom(cap, atNs);
            })
        .thenApply(headroom -> amount <= headroom);
  }

  /** With the code of messages, which an {@link AcceptorKey} may submit. */
  private static Posting nextTurn(Ledger ledger, String acquirer) {
    Ids ids = new Ids();
    int last =
        NumberedTransfers.ofAnyCode(ledger, turn -> ids.refundTurn(acquirer, turn)).last().number();
    return Posting.of(ids.refundTurn(acquirer, last + 1), Code.MESSAGE, Accounts.none());
  }
}
