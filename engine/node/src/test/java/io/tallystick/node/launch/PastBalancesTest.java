package io.tallystick.node.launch;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Amounts;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.BalanceRow;
import io.tallystick.settlement.Views.Page;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Past balances of two accounts equal the ones reported at that time. One account stores balance
 * entries; for the other they are computed backwards from the records. All transfers are between
 * the two.
 */
class PastBalancesTest {
  private static final long PLAIN = 7;
  private static final long KEPT = 9;
  private static final int BODIES = 60;

  /** Balances right after a transfer. */
  private record Moment(
      long timestamp, boolean debitsKept, List<Long> ofPlain, List<Long> ofKept) {}

  @TempDir Path folder;

  private final Random random = new Random(5);
  private final List<Long> open = new ArrayList<>();
  private final List<Moment> moments = new ArrayList<>();
  private ActorSystem<Void> system;
  private ReplicaUnderTest replica;
  private Queries queries;
  private long nextId = 1;

  @BeforeEach
  void start() {
    system = NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    replica = new ReplicaUnderTest(system, folder, ordering -> ordering);
    queries = replica.queries();
    settle(ReplicaUnderTest.ledger(978, "EUR"));
    settle(account(PLAIN, 0));
    settle(account(KEPT, AccountFlags.HISTORY));
  }

  @AfterEach
  void stop() {
    replica.close();
    NodeSystem.stop(system);
  }

  private Outcome settle(Body body) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    return join(replica.pipelines().intake().submit(body, deadline));
  }

  private static Body account(long id, int flags) {
    byte[] record = new byte[Body.RECORD_BYTES];
    AccountRequest.id(record, 0, 0, id);
    AccountRequest.flags(record, 0, flags);
    AccountRequest.ledger(record, 0, 978);
    AccountRequest.code(record, 0, 1);
    return new Body(BodyKind.ACCOUNTS, 1, record, List.of(), false);
  }

  private void transfer(byte[] b, int at, int flags, int timeout) {
    boolean debitsKept = random.nextBoolean();
    TransferRequest.id(b, at, 0, nextId++);
    TransferRequest.debitAccountId(b, at, 0, debitsKept ? KEPT : PLAIN);
    TransferRequest.creditAccountId(b, at, 0, debitsKept ? PLAIN : KEPT);
    TransferRequest.amount(b, at, random.nextInt(20));
    TransferRequest.flags(b, at, flags);
    TransferRequest.timeout(b, at, timeout);
    TransferRequest.ledger(b, at, 978);
    TransferRequest.code(b, at, 1);
  }

  /** A full, partial or empty post of a pending transfer, or its void. */
  private void resolution(byte[] b, int at) {
    boolean posts = random.nextInt(3) > 0;
    TransferRequest.id(b, at, 0, nextId++);
    TransferRequest.pendingId(b, at, 0, open.remove(random.nextInt(open.size())));
    TransferRequest.flags(
        b, at, posts ? TransferFlags.POST_PENDING_TRANSFER : TransferFlags.VOID_PENDING_TRANSFER);
    long part = random.nextBoolean() ? Amounts.AMOUNT_MAX : random.nextInt(20);
    TransferRequest.amount(b, at, posts ? part : 0);
  }

  private Body body() {
    int rows = 1 + random.nextInt(10);
    byte[] b = new byte[rows * Body.RECORD_BYTES];
    List<Long> held = new ArrayList<>();
    for (int at = 0; at < b.length; at += Body.RECORD_BYTES) {
      if (!open.isEmpty() && random.nextBoolean()) {
        resolution(b, at);
      } else {
        boolean holds = random.nextBoolean();
        transfer(b, at, holds ? TransferFlags.PENDING : 0, 0);
        if (holds) {
          held.add(TransferRequest.idLow(b, at));
        }
      }
    }
    open.addAll(held);
    return new Body(BodyKind.TRANSFERS, rows, b, List.of(), true);
  }

  private void note(Body body, Outcome outcome) {
    for (int row = 0; row < body.rows(); row++) {
      if (outcome.results()[row] == 0) {
        List<Long> debited = balances(outcome, row * 8);
        List<Long> credited = balances(outcome, row * 8 + 4);
        long debits = debitOf(body.records(), row * Body.RECORD_BYTES);
        moments.add(
            debits == KEPT
                ? new Moment(outcome.timestamps()[row], true, credited, debited)
                : new Moment(outcome.timestamps()[row], false, debited, credited));
      }
    }
  }

  /** The account that a row debits; a post or void debits that of its pending transfer. */
  private long debitOf(byte[] b, int at) {
    long pending = TransferRequest.pendingIdLow(b, at);
    return pending == 0
        ? TransferRequest.debitAccountIdLow(b, at)
        : TransferRequest.debitAccountIdLow(
            join(queries.transfer(0, pending)).orElseThrow().record(), 0);
  }

  private static List<Long> balances(Outcome outcome, int from) {
    return Arrays.stream(outcome.balances(), from, from + 4).boxed().toList();
  }

  private List<Long> at(long account, long timestamp) {
    AccountRow row = join(queries.accountAt(0, account, timestamp)).orElseThrow();
    return List.of(
        row.debitsPending(), row.debitsPosted(), row.creditsPending(), row.creditsPosted());
  }

  /** All pages. */
  private List<List<Long>> kept(boolean debits, boolean credits) {
    List<List<Long>> rows = new ArrayList<>();
    String cursor = null;
    do {
      HistoryFilter filter =
          new HistoryFilter(0, Long.MAX_VALUE, debits, credits, cursor, 1 + random.nextInt(30));
      Page<BalanceRow> page = join(queries.accountBalances(0, KEPT, filter)).orElseThrow();
      for (BalanceRow row : page.rows()) {
        rows.add(
            List.of(
                row.debitsPending(),
                row.debitsPosted(),
                row.creditsPending(),
                row.creditsPosted()));
      }
      cursor = page.cursor();
    } while (cursor != null);
    Collections.reverse(rows);
    return rows;
  }

  @Test
  void balancesOfThePastAreThoseThatWereAnsweredThen() {
    for (int i = 0; i < BODIES; i++) {
      Body body = body();
      note(body, settle(body));
    }
    assertThat(moments).hasSizeGreaterThan(3 * BODIES);
    for (Moment moment : moments) {
      assertThat(at(PLAIN, moment.timestamp)).as("%s", moment).isEqualTo(moment.ofPlain);
      assertThat(at(KEPT, moment.timestamp)).as("%s", moment).isEqualTo(moment.ofKept);
    }
    List<List<Long>> all = moments.stream().map(Moment::ofKept).toList();
    assertThat(kept(true, true)).isEqualTo(all);
    List<List<Long>> debits =
        moments.stream().filter(Moment::debitsKept).map(Moment::ofKept).toList();
    assertThat(kept(true, false)).isEqualTo(debits);
    assertThat(debits).isNotEmpty().hasSizeLessThan(all.size());
    assertThat(kept(false, true)).hasSize(all.size() - debits.size());
  }

  @Test
  void whatHasExpiredWasHeldBefore() {
    byte[] b = new byte[Body.RECORD_BYTES];
    transfer(b, 0, TransferFlags.PENDING, 1);
    TransferRequest.amount(b, 0, 6);
    Body body = new Body(BodyKind.TRANSFERS, 1, b, List.of(), true);
    note(body, settle(body));
    Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> at(PLAIN, Long.MAX_VALUE).equals(List.of(0L, 0L, 0L, 0L)));
    assertThat(at(KEPT, Long.MAX_VALUE)).containsOnly(0L);
    Moment held = moments.get(0);
    assertThat(at(PLAIN, held.timestamp)).isEqualTo(held.ofPlain).contains(6L);
    assertThat(at(KEPT, held.timestamp)).isEqualTo(held.ofKept).contains(6L);
  }
}
