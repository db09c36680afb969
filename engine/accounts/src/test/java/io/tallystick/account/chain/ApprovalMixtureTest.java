package io.tallystick.account.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountCommand.GrantRows;
import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.base.SeedSource;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Chains that need approvals, mixed with other chains and single transfers, while owners start,
 * pause and lose messages.
 */
class ApprovalMixtureTest {
  @RegisterExtension static final Actors ACTORS = new Actors();
  private static final Id VAULT = TestLedger.VAULT;
  private static final Id RESERVE = TestLedger.RESERVE;
  private static final int TRADES = 12;

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final Approvers people = new Approvers(ledger);
  private final List<CompletableFuture<AccountAnswer>> all = new ArrayList<>();

  private ChainNode node() {
    return new ChainNode(ACTORS.kit(), ledger, journal, 64);
  }

  private static long amount(int trade) {
    return trade % 3 == 0 ? 5 : 12 + trade;
  }

  private void submit(ChainNode node, int trade) {
    all.add(
        node.chain(TestLedger.exchange(1_000 + 2L * trade, amount(trade), amount(trade)), 1_500));
  }

  private List<SigningKey> keys() {
    return List.of(people.alice, people.bob, people.carol);
  }

  /** An approver approves one of the requests that are currently visible. */
  private void approveSome(ChainNode node, Random random) {
    Id account = random.nextBoolean() ? VAULT : RESERVE;
    SigningKey key = keys().get(random.nextInt(3));
    all.add(
        node.waitingNow(account)
            .thenCompose(
                shown -> {
                  List<JsonNode> waiting = Approvers.waiting(shown);
                  return waiting.isEmpty()
                      ? CompletableFuture.completedFuture(shown)
                      : Approvers.approve(
                          node, account, waiting.get(random.nextInt(waiting.size())), key);
                }));
  }

  @ParameterizedTest
  @SeedSource(few = 3, many = 16)
  void noTradeSettlesTwiceOrInPartAndNoWindowIsOverspent(long seed) {
    Random random = new Random(seed);
    List<ChainNode> nodes = new ArrayList<>(List.of(node()));
    nodes.get(0).policy(VAULT, people.policy(2, 10, 150, 100_000));
    nodes.get(0).policy(RESERVE, people.policy(1, 15, 120, 100_000));
    for (int i = 0; i < 300; i++) {
      ChainNode one = nodes.get(random.nextInt(nodes.size()));
      switch (random.nextInt(16)) {
        case 0 -> nodes.add(node());
        case 1 -> one.node.pause();
        case 2 -> nodes.forEach(any -> any.node.resume());
        case 3 -> one.node.loseAnswers(random.nextBoolean());
        case 4 -> one.loses(some(random.nextInt(3), random.nextLong()));
        case 5 -> all.add(one.single(random.nextInt(20) + 1, random.nextInt(10)));
        case 6, 7, 8 -> submit(one, random.nextInt(TRADES));
        default -> approveSome(one, random);
      }
    }
    nodes.forEach(any -> any.node.loseAnswers(false));
    nodes.forEach(any -> any.loses(message -> false));
    Awaitility.await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () -> {
              nodes.forEach(any -> any.node.resume());
              assertThat(all).allMatch(CompletableFuture::isDone);
            });
    withinTheWindows();
    everythingComesToAnEnd(node());
    withinTheWindows();
  }

  /** Lost requests for grants only take time here; {@link ChainSubmitterTest} covers them. */
  private static Predicate<AccountCommand.Sent> some(int ofFour, long seed) {
    Random lossy = new Random(seed);
    return message -> {
      synchronized (lossy) {
        return !(message instanceof GrantRows) && lossy.nextInt(4) < ofFour;
      }
    };
  }

  private void withinTheWindows() {
    assertThat(ledger.debited(VAULT)).isLessThanOrEqualTo(150);
    assertThat(ledger.debited(RESERVE)).isLessThanOrEqualTo(120);
    long ofTrades = 0;
    for (int trade = 0; trade < TRADES; trade++) {
      int euros = ledger.created(1_000 + 2L * trade);
      assertThat(euros).isLessThanOrEqualTo(1).isEqualTo(ledger.created(1_001 + 2L * trade));
      ofTrades += euros * amount(trade);
    }
    assertThat(ledger.debited(RESERVE)).isEqualTo(ofTrades);
  }

  /**
   * After the last fault, every repeated and fully approved request settles or is refused: none is
   * stuck.
   */
  private void everythingComesToAnEnd(ChainNode last) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(200))
        // Earlier actors still run, and one of their claims may overtake that of the last node.
        .ignoreExceptionsMatching(
            failure ->
                failure.getCause() instanceof TallystickException known
                    && known.code().equals("policy_unavailable"))
        .untilAsserted(
            () -> {
              // Released requests are checked again; the total time is less than a day.
              ledger.pass(301);
              for (int trade = 0; trade < TRADES; trade++) {
                submit(last, trade);
              }
              all.forEach(ChainNode::words);
              approveAll(last, VAULT);
              approveAll(last, RESERVE);
              assertThat(Approvers.waiting(last, VAULT)).isEmpty();
              assertThat(Approvers.waiting(last, RESERVE)).isEmpty();
            });
  }

  private void approveAll(ChainNode node, Id account) {
    for (JsonNode one : Approvers.waiting(node, account)) {
      keys().forEach(key -> ChainNode.words(Approvers.approve(node, account, one, key)));
    }
  }
}
