package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds the approved original credits whose terms have expired unpresented: their issuers have paid
 * them out, and have not been repaid. Not thread-safe.
 */
public final class ExpiredCredits {
  private final Ledger ledger;

  /** By the account of a currency's reservations. */
  private final Map<String, Projection<Holds>> holds = new HashMap<>();

  /** By the network id of each overdue hold that was seen: its credits that are still unpaid. */
  private final Map<Long, List<RouteKey>> unpaid = new LinkedHashMap<>();

  /** The reservations that no step has ended. */
  private static final class Holds implements Projection.State {
    final Map<PublicId, Hold> open = new LinkedHashMap<>();

    @Override
    public void apply(Settled row) {
      Phase phase = row.phase();
      if (phase.type() == Phase.Type.HOLD) {
        int termSeconds = phase.timeoutSeconds() - CreditAccounts.OVERDUE_SECONDS;
        long expiresNs = row.timestampNs() + TimeUnit.SECONDS.toNanos(termSeconds);
        open.put(row.id(), new Hold(row.data().data64(), expiresNs));
      } else if (phase.type() == Phase.Type.VOID) {
        open.remove(phase.hold());
      }
    }
  }

  private record Hold(long networkId, long expiresNs) {}

  public ExpiredCredits(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Those in some currencies at a time, in nanoseconds since 1970. */
  public List<RoutedAuthorisation> read(Collection<String> currencies, long nowNs) {
    RouteLogs logs = new RouteLogs(ledger);
    for (long networkId : expired(currencies, nowNs)) {
      unpaid.computeIfAbsent(
          networkId,
          any ->
              new ArrayList<>(
                  logs.withNetworkId(networkId).stream().map(RoutedAuthorisation::key).toList()));
    }
    List<RoutedAuthorisation> found = new ArrayList<>();
    for (RoutedAuthorisation log :
        logs.read(unpaid.values().stream().flatMap(List::stream).toList())) {
      if (log.unpresentedCredit() > 0) {
        found.add(log);
      } else {
        unpaid.get(log.key().networkId()).remove(log.key());
      }
    }
    return found;
  }

  private List<Long> expired(Collection<String> currencies, long nowNs) {
    List<String> accounts = currencies.stream().map(CreditAccounts::all).toList();
    return ledger.cardholderBalances(accounts).keySet().stream()
        .sorted()
        .map(account -> holds.computeIfAbsent(account, this::projection).catchUp())
        .flatMap(state -> state.open.values().stream())
        .filter(hold -> hold.expiresNs() <= nowNs)
        .map(Hold::networkId)
        .toList();
  }

  private Projection<Holds> projection(String account) {
    return new Projection<>(
        ledger,
        Projection.Definition.of(
            "credit-holds-1/" + account,
            Feed.ofAccount(account),
            Holds::new,
            KryoFormat.of(Holds.class)));
  }
}
