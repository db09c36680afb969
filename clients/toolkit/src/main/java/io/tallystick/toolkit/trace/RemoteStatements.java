package io.tallystick.toolkit.trace;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Reads statements from a server, and those of the likely next accounts with them. */
public final class RemoteStatements implements Statements, AutoCloseable {
  private static final int THREADS = 4;

  /** Small, since an account that is read ahead may never be reached. */
  private static final int FIRST_PAGE_ROWS = 100;

  private record Ahead(
      CompletableFuture<PaymentReader.FirstPage> page, OptionalLong closingBalance) {}

  private final LedgerClient client;
  private final PaymentReader reader;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(THREADS, new DaemonThreads("trace-reads"));
  private final Map<String, Ahead> ahead = new HashMap<>();

  public RemoteStatements(LedgerClient client, PaymentReader reader) {
    this.client = client;
    this.reader = reader;
  }

  @Override
  public Optional<Statement> after(
      String account, long timestampNs, Supplier<List<String>> likelyNext) {
    if (reader.isSpent()) {
      return Optional.empty();
    }
    if (!ahead.containsKey(account)) {
      Set<String> accounts = new LinkedHashSet<>(List.of(account));
      likelyNext.get().stream().filter(next -> !ahead.containsKey(next)).forEach(accounts::add);
      readAhead(accounts, timestampNs);
    }
    Ahead read = ahead.remove(account);
    OptionalLong balance =
        read.closingBalance().isPresent()
            ? read.closingBalance()
            : balance(balances(Set.of(account)), account);
    if (balance.isEmpty()) {
      return Optional.empty();
    }
    return reader
        .all(await(read.page()))
        .map(newestFirst -> statement(newestFirst, timestampNs, balance.getAsLong()));
  }

  private static Statement statement(List<Payment> newestFirst, long afterNs, long balance) {
    List<Payment> payments = new ArrayList<>(newestFirst);
    payments.removeIf(payment -> payment.timestampNs() <= afterNs);
    Collections.reverse(payments);
    return new Statement(payments, balance);
  }

  private void readAhead(Set<String> accounts, long afterNs) {
    Map<String, Balances> balances = balances(accounts);
    for (String account : accounts) {
      ahead.put(
          account,
          new Ahead(
              CompletableFuture.supplyAsync(
                  () -> reader.first(account, afterNs, FIRST_PAGE_ROWS), threads),
              balance(balances, account)));
    }
  }

  private static OptionalLong balance(Map<String, Balances> balances, String account) {
    return balances.containsKey(account)
        ? OptionalLong.of(balances.get(account).net())
        : OptionalLong.empty();
  }

  /** None if one of the accounts has not kept its balance of that time. */
  private Map<String, Balances> balances(Set<String> accounts) {
    try {
      return client.balances(accounts, reader.untilNs()).byAccount();
    } catch (TallystickException problem) {
      if (!problem.is(ProtocolError.HISTORY_NOT_KEPT)) {
        throw problem;
      }
      return Map.of();
    }
  }

  private static <T> T await(CompletableFuture<T> read) {
    try {
      return read.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof TallystickException known ? known : failed;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
