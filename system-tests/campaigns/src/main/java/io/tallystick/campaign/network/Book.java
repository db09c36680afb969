package io.tallystick.campaign.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.Balances;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Retries;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferState;
import io.tallystick.load.process.FirstPolicy;
import io.tallystick.load.process.Required;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The callers' accounts, and the balances that their acknowledged transfers add up to. */
final class Book {
  private static final String LEDGER = "EUR";
  private static final String SHOP = "shop";
  private static final int AMOUNT_MAX = 1_000_000;
  private static final int STATES_MAX = 500;
  private static final long RETRY_MS = 100;
  private static final long POLICY_MS_MAX = 30_000;

  /** Twice the number of shards. */
  private static final List<String> ORDINARY = names("payer:", 240);

  /** Enough for every node to host some. */
  private static final List<String> GUARDED = names("guarded:", 24);

  private static final String POLICY =
      "{\"version\":0,\"windows\":[{\"seconds\":86400,\"amount_max\":\"1000000000000\"}]}";

  // Guarded by this.
  private final RandomGenerator random;
  private final List<Transfer> acknowledged = new ArrayList<>();
  private int drawn;

  Book(long seed) {
    this.random = new SplittableRandom(seed);
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
  }

  void open(LedgerClient ledger) throws IOException {
    ledger.createLedger(LEDGER);
    List<NewAccount> accounts = new ArrayList<>(List.of(NewAccount.of(SHOP, LEDGER, 1)));
    ORDINARY.forEach(id -> accounts.add(NewAccount.of(id, LEDGER, 1)));
    GUARDED.forEach(id -> accounts.add(NewAccount.of(id, LEDGER, 1).with(AccountFlag.GUARDED)));
    ledger.createAccounts(accounts);
    JsonNode policy = new ObjectMapper().readTree(POLICY);
    GUARDED.forEach(account -> FirstPolicy.set(ledger, Retries.of(POLICY_MS_MAX), account, policy));
  }

  private static String policyPath(String account) {
    return "/v1/accounts/" + account + "/policy";
  }

  /** One guarded account for each node that hosts any. */
  Map<Integer, String> guardedByHost(LedgerClient ledger) {
    Map<Integer, String> hosted = new TreeMap<>();
    for (String account : GUARDED) {
      hosted.put(ledger.api().get(policyPath(account)).path("node").asInt(), account);
    }
    return hosted;
  }

  synchronized String anyOrdinary() {
    return ORDINARY.get(random.nextInt(ORDINARY.size()));
  }

  /**
   * Settles a new transfer. If the client gives up, it is sent again, as the manual requires.
   *
   * @param rejected receives the code of each 401
   */
  void pay(LedgerClient ledger, String payer, Consumer<String> rejected) {
    Transfer transfer = draw(payer);
    while (!settles(ledger, transfer, rejected)) {
      Waiting.pause(RETRY_MS);
    }
    synchronized (this) {
      acknowledged.add(transfer);
    }
  }

  private static boolean settles(
      LedgerClient ledger, Transfer transfer, Consumer<String> rejected) {
    RowResult result;
    try {
      result = ledger.submit(List.of(transfer)).rows().get(0);
    } catch (TallystickException failure) {
      return switch (failure.kind()) {
        case OUTCOME_UNKNOWN, UNAVAILABLE, TOO_MANY -> false;
        case UNAUTHENTICATED -> {
          rejected.accept(failure.code());
          yield false;
        }
        default -> throw failure;
      };
    }
    Required.that(
        result.isSettled(), CampaignError.REFUSED, "a valid transfer got " + result.result());
    return true;
  }

  private synchronized Transfer draw(String payer) {
    drawn++;
    return Transfer.withId("payment-" + drawn)
        .debit(payer)
        .credit(SHOP)
        .amount(random.nextInt(1, AMOUNT_MAX))
        .ledger(LEDGER)
        .code(1)
        .build();
  }

  synchronized int size() {
    return acknowledged.size();
  }

  /** Requires that no payment is open. */
  synchronized Map<String, Balances> balances() {
    Map<String, Long> paid =
        acknowledged.stream()
            .collect(Collectors.toMap(Transfer::debitAccount, Transfer::amount, Long::sum));
    Map<String, Balances> balances = new TreeMap<>();
    Stream.concat(ORDINARY.stream(), GUARDED.stream())
        .forEach(id -> balances.put(id, new Balances(0, paid.getOrDefault(id, 0L), 0, 0)));
    balances.put(SHOP, new Balances(0, 0, 0, paid.values().stream().reduce(0L, Long::sum)));
    return balances;
  }

  /** The acknowledged transfers that the ledger does not have as they were sent. */
  synchronized List<TransferState> lost(LedgerClient ledger) {
    List<TransferState> lost = new ArrayList<>();
    for (int from = 0; from < size(); from += STATES_MAX) {
      ledger.states(acknowledged.subList(from, Math.min(size(), from + STATES_MAX))).stream()
          .filter(state -> !state.isSettled())
          .forEach(lost::add);
    }
    return lost;
  }
}
