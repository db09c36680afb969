package io.tallystick.program.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Account;
import io.tallystick.client.AccountQuery;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.remote.RemoteLedger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells a ledger of demonstrations from one that may hold real money. A program's accounts look the
 * same on both, so a demonstration opens a mark before any of them.
 */
public final class DemoLedger {
  /** Also of the accounts of {@code tallystick demo}. */
  private static final String PREFIX = "demo:";

  private static final String MARK = PREFIX + "programs";
  private static final int MARK_CODE = 1;

  /** Of all demonstrations. Each has an {@link AccountKind#EXTERNAL} account. */
  private static final Set<String> MEMBERS =
      Set.of("ALPHA", "BRAVO", "CEDAR", "DELTA", "ECHO", "FJORD", "NETWORK");

  private DemoLedger() {}

  /**
   * Requires a ledger that is empty or has only demonstrations' data.
   *
   * @throws TallystickException {@code demo_refused} for any other
   */
  public static void requireOnlyDemos(ClientOptions options) {
    try (LedgerClient client = LedgerClient.connect(options)) {
      Optional<String> sign =
          participant(client).or(() -> account(client)).or(() -> approval(client));
      if (sign.isPresent()) {
        throw ProgramError.DEMO_REFUSED.error(
            "this ledger has "
                + sign.get()
                + ", so it may hold real money: run the demonstration without --url");
      }
    }
  }

  /** Call before a demonstration opens a program's accounts. */
  public static void mark(ClientOptions options) {
    try (LedgerClient client = LedgerClient.connect(options)) {
      client.createLedger(new LedgerInfo(Ops.NUMBER, Ops.LEDGER, 0));
      client.createAccounts(List.of(NewAccount.of(MARK, Ops.LEDGER, MARK_CODE)));
    }
  }

  /** Also refuses a member's key, to which the accounts of others are invisible. */
  private static Optional<String> participant(LedgerClient client) {
    for (JsonNode participant : client.api().get("/v1/participants").path("participants")) {
      String code = participant.path("code").asText();
      if (!code.equals("operator")) {
        return Optional.of("the participant " + code);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> account(LedgerClient client) {
    boolean isMarked = false;
    // Oldest first: the mark does not cover accounts that are older.
    try (Stream<Account> accounts = client.accounts(AccountQuery.ALL)) {
      for (Account account : (Iterable<Account>) accounts::iterator) {
        String name = account.opened().id();
        isMarked |= name.equals(MARK);
        if (!name.startsWith(PREFIX) && !(isMarked && isOfDemoProgram(account.opened()))) {
          return Optional.of("the account " + name);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isOfDemoProgram(NewAccount account) {
    String name = account.id();
    if (AccountKind.EXTERNAL.includes(name)) {
      return MEMBERS.stream().anyMatch(member -> name.contains(':' + member + ':'));
    }
    return AccountKind.isOfProgram(name, account.code()) || CardholderAccounts.includes(name);
  }

  /** A demonstration loads tables and files without a second person. */
  private static Optional<String> approval(LedgerClient client) {
    return new RemoteLedger(client, any -> false).guardsImports()
        ? Optional.of("approvers for the account control")
        : Optional.empty();
  }
}
