package io.tallystick.campaign.network;

import io.tallystick.client.BalanceSheet;
import io.tallystick.client.Balances;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.TransferState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Everything that moves money during the campaign, and the checks of that money. */
final class Workloads implements AutoCloseable {
  private static final int DIFFERENCES_SHOWN = 3;

  private final RoutedCluster cluster;
  private final Book book;
  private final CardScheme cards;
  private final LongHistory history;
  private final Optional<BankYear> bank;

  /** Opens all accounts. */
  Workloads(RoutedCluster cluster, long seed, Optional<BankYear> bank) throws IOException {
    this.cluster = cluster;
    this.book = new Book(seed);
    book.open(cluster.node(1).client());
    this.cards = new CardScheme(cluster);
    this.history = new LongHistory(seed);
    this.bank = bank;
  }

  Book book() {
    return book;
  }

  CardScheme cards() {
    return cards;
  }

  Optional<BankYear> bank() {
    return bank;
  }

  void addLongHistory(CaseLog log) {
    cards.stopAcceptor();
    history.addTo(cluster, log);
  }

  /** A lost or doubled payment changes a balance. Requires that no payment is open. */
  void checkBalances(CaseLog log) {
    Map<String, Balances> expected = new TreeMap<>(book.balances());
    expected.putAll(cards.balances());
    expected.putAll(history.balances());
    compare(expected, log);
  }

  void checkAtEnd(CaseLog log) throws IOException {
    checkBalances(log);
    List<TransferState> lost = book.lost(cluster.node(1).client());
    if (!lost.isEmpty()) {
      log.found(lost.size() + " acknowledged transfers are lost, such as " + lost.get(0));
    }
    log.note("looked up " + book.size() + " acknowledged transfers");
    if (bank.isPresent()) {
      Map<String, Balances> expected = bank.get().balances();
      compare(expected, log);
      log.note("compared the bank's " + expected.size() + " balances on every node");
    }
  }

  private void compare(Map<String, Balances> expected, CaseLog log) {
    for (RoutedNode node : cluster.nodes()) {
      BalanceSheet found = node.client().balances(expected.keySet(), LedgerClient.NOW);
      expected.keySet().stream()
          .filter(id -> !found.of(id).equals(expected.get(id)))
          .limit(DIFFERENCES_SHOWN)
          .map(id -> id + " has " + found.of(id) + " instead of " + expected.get(id))
          .forEach(difference -> log.found("on node " + node.number() + ", " + difference));
    }
  }

  @Override
  public void close() {
    cards.close();
  }
}
