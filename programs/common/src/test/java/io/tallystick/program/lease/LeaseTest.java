package io.tallystick.program.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.Seeds;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.options.lease.LeaseNote.Kind;
import io.tallystick.options.lease.LeaseNote.Server;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.event.LeaseRecorded;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LeaseTest {
  private final InMemoryLedger ledger = InMemoryLedger.signed(transfer -> false);
  private long seconds;
  private int started;

  /** Time that the monotonic clocks have missed. */
  private long suspendedSeconds;

  /** That of the next server. */
  private int folder;

  private boolean refusesWrites;

  /** Runs once, just before the next transfer reaches the ledger. */
  private Runnable beforeWrite = () -> {};

  /** Each server's clock is a day ahead of the previous one's. */
  private Lease server() {
    return server(1, false);
  }

  private Lease server(int clockSpeed, boolean followsDeadProcess) {
    Instant origin = Instant.EPOCH.plus(Duration.ofDays(++started));
    boolean isReadOnly = refusesWrites;
    Ledger link =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (isReadOnly) {
              throw TallystickException.of(ErrorKind.FORBIDDEN, "role_missing", "no submit");
            }
            Runnable other = beforeWrite;
            beforeWrite = () -> {};
            other.run();
            return super.submit(rows);
          }
        };
    return new Lease(
        new LeaseLog(link, LeasedProgram.FX),
        new Server("host-" + started, 7, started, folder),
        other -> followsDeadProcess,
        () -> origin.plusSeconds(clockSpeed * seconds),
        () -> Duration.ofSeconds(origin.getEpochSecond() + seconds - suspendedSeconds).toNanos());
  }

  private Lease holder() {
    Lease first = server();
    first.advance(1);
    assertThat(first.isHeld()).isTrue();
    return first;
  }

  private void run(int time, Lease... awake) {
    for (int second = 0; second < time; second++) {
      seconds++;
      ledger.pass(Duration.ofSeconds(1));
      Stream.of(awake).forEach(one -> one.advance(1));
    }
  }

  private int secondsUntilHeld(Lease standby, int priority) {
    int waited = 0;
    for (standby.advance(priority); !standby.isHeld() && waited < 100; standby.advance(priority)) {
      run(1);
      waited++;
    }
    return waited;
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the holder's last word, the standby's priority, its wall clock's speed, waits
          HELD,     1, 1,  20
          HELD,     2, 1,  20
          HELD,     1, 50, 20
          HELD,     1, -1, 20
          RELEASED, 1, 1,  0
          RELEASED, 0, 1,  0
          YIELDED,  2, 1,  0
          YIELDED,  1, 1,  5
          """)
  void aStandbyWaitsByItsMonotonicClock(Kind last, int priority, int clockSpeed, int waits) {
    Lease first = holder();
    if (last != Kind.HELD) {
      first.end(last);
    }
    assertThat(secondsUntilHeld(server(clockSpeed, false), priority)).isEqualTo(waits);
    assertThat(first.isHeld()).isFalse();
    assertThat(first.confirm()).isFalse();
  }

  /** A ledger whose time is ahead stands still until the clocks have caught up. */
  @ParameterizedTest
  @CsvSource({"PT0S", "PT8H"})
  void theLedgersTimeNeitherDelaysNorHastensATakeover(Duration ledgerTimeEachSecond) {
    Lease first = holder();
    Lease second = server();
    for (; seconds <= 20; seconds++) {
      ledger.pass(ledgerTimeEachSecond);
      second.advance(1);
      assertThat(List.of(first.isHeld(), second.isHeld()))
          .containsExactly(seconds < 20, seconds == 20);
    }
    assertThat(ledger.find(Query.of(Codes.FX_LEASE))).as("two terms and one probe").hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "-1, 0", "1, 19"})
  void aHolderStopsByWhicheverClockRunsOutFirst(int wallClockSpeed, int suspended) {
    Lease first = server(wallClockSpeed, false);
    first.advance(1);
    run(19);
    suspendedSeconds = suspended;
    assertThat(first.isHeld()).isTrue();
    run(1);
    assertThat(first.isHeld()).isFalse();
  }

  @Test
  void aRenewalMakesAStandbyOfAServerThatFoundTheLeaseLapsed() {
    Lease first = holder();
    folder++;
    ledger.pass(Duration.ofHours(8));
    Lease stray = server();
    run(12, first, stray);

    assertThatThrownBy(() -> stray.advance(1)).hasMessageContaining("another folder");
  }

  @Test
  void anHourCostsOneTransferInTwelveSecondsAndOneProbeOfEachStandby() {
    Lease first = holder();
    run(3_600, first, server(), server());
    assertThat(first.isHeld()).isTrue();
    assertThat(first.terms()).isEqualTo(1);
    assertThat(ledger.find(Query.of(Codes.FX_LEASE))).hasSize(1 + 300 + 2);
  }

  @Test
  void aLateRenewalThatWinsContinuesTheTerm() {
    Lease first = holder();
    Lease second = server();
    second.advance(1);
    run(60);
    assertThat(first.isHeld()).isFalse();
    beforeWrite = () -> assertThat(first.confirm()).isTrue();
    second.advance(1);
    assertThat(List.of(first.isHeld(), second.isHeld())).containsExactly(true, false);
    assertThat(first.terms()).isEqualTo(1);
  }

  @Test
  void aRenewalThatIsOvertakenEndsTheTerm() {
    Lease first = holder();
    Lease second = server();
    second.advance(1);
    beforeWrite = () -> run(15, second);
    run(12, first);
    assertThat(List.of(first.isHeld(), second.isHeld())).containsExactly(false, true);
    second.end(Kind.RELEASED);
    assertThat(first.confirm()).as("a round of the old term").isFalse();
    first.advance(1);
    assertThat(first.terms()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, false", "2, true"})
  void onlyAHigherPriorityAsksTheHolderToYield(int priority, boolean asks) {
    Lease first = holder();
    server().advance(priority);
    assertThat(first.isYieldRequested()).isEqualTo(asks);
  }

  @Test
  void twoServersThatTakeEachOtherForDeadChangeRolesOnce() {
    Lease first = server(1, true);
    first.advance(1);
    Lease second = server(1, true);
    assertThat(secondsUntilHeld(second, 1)).isZero();
    run(60, first, second);
    assertThat(List.of(first.terms(), second.terms())).containsOnly(1L);
  }

  @Test
  void anIdThatAnotherTransferHasTakenIsSkipped() {
    Lease first = holder();
    Lease second = server();
    Id next = new LeaseRecorded.Series(LeasedProgram.FX, 0).numbered(2);
    ledger
        .submit(
            List.of(Posting.of(next, 1, Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED))))
        .join();
    run(60, first, second);
    assertThat(List.of(first.isHeld(), second.isHeld())).containsExactly(true, false);
    // The renewals were a second late, so the last was after 49 s.
    assertThat(secondsUntilHeld(second, 1)).isEqualTo(49 + 20 - 60);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aStandbyWithAnotherFolderNeverTakesOver(boolean stopsCleanly) {
    Lease first = holder();
    folder++;
    Lease stray = server();
    stray.advance(1);
    if (stopsCleanly) {
      first.end(Kind.RELEASED);
    }
    run(60);

    assertThatThrownBy(() -> stray.advance(1)).hasMessageContaining("another folder");
    assertThat(stray.isHeld()).isFalse();
  }

  @Test
  void aServerThatStartsWhenTheLeaseIsFreeMayHaveANewFolder() {
    holder();
    folder++;
    run(20);
    assertThat(secondsUntilHeld(server(), 1)).isEqualTo(20);
  }

  @Test
  void aServerOfTheFirstFolderReturnsAfterOneWithANewFolderHasStopped() {
    Lease first = holder();
    folder++;
    run(20);
    Lease stray = server();
    run(21, stray);
    run(30, stray, first);
    assertThat(stray.isHeld()).isTrue();
    stray.end(Kind.RELEASED);

    assertThat(secondsUntilHeld(first, 1)).isZero();
  }

  @Test
  void aStandbyThatCannotWriteKeepsFailingBesideAHealthyHolder() {
    Lease first = holder();
    refusesWrites = true;
    Lease readOnly = server();
    for (int renewal = 0; renewal < 3; renewal++) {
      assertThatThrownBy(() -> readOnly.advance(1)).hasMessage("no submit");
      run(12, first);
    }
  }

  @Test
  void oneOfTheRunningServersBeginsANewTermAfterARecovery() {
    Lease first = holder();
    Lease second = server();
    run(30, first, second);
    ledger.recover(ledger.newestNs(), 0);

    run(60, first, second);

    assertThat(List.of(first.isHeld(), second.isHeld())).containsExactly(true, false);
    assertThat(first.terms()).isEqualTo(2);
  }

  /** Servers find the stored transfers of their lease by this key. */
  @Test
  void theKeyOfASeriesIsDerivedLikeItsIds() {
    assertThat(new LeaseRecorded.Series(LeasedProgram.FX, 1_000).key())
        .isEqualTo(new KeyedIds("lease:").of("fx/1000/series"));
  }

  @Test
  void aRecoveredLedgerHasNoHolder() {
    holder();
    ledger.recover(ledger.newestNs(), 0);
    assertThat(secondsUntilHeld(server(), 1)).isZero();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void neverTwoAreActiveAndOneIsOnceTheFaultsEnd(int seed) {
    Random random = new Random(seed);
    List<Lease> servers = new ArrayList<>(List.of(server(), server(), server()));
    for (int step = 0; step < 400; step++) {
      int chosen = random.nextInt(3);
      Lease one = servers.get(chosen);
      Lease other = servers.get((chosen + 1) % 3);
      try {
        switch (random.nextInt(10)) {
          case 0 -> servers.set(chosen, server());
          case 1 -> one.end(random.nextBoolean() ? Kind.RELEASED : Kind.YIELDED);
          case 2 -> {
            ledger.loseAnswerAfter(0);
            run(25, one);
          }
          case 3, 4 -> {
            beforeWrite = () -> run(random.nextInt(30), other);
            run(10, one);
          }
          case 5 -> one.confirm();
          default -> run(random.nextInt(15), one);
        }
      } catch (InMemoryLedger.AnswerLostException | CompletionException lost) {
        // The server tries again in its next round.
      }
      beforeWrite = () -> {};
      assertThat(servers).filteredOn(Lease::isHeld).hasSizeLessThan(2);
    }
    assertThat(ledger.find(Query.of(Codes.FX_LEASE))).hasSizeGreaterThan(100);
    run(22, servers.toArray(Lease[]::new));
    assertThat(servers).filteredOn(Lease::isHeld).hasSize(1);
  }

  static IntStream seeds() {
    return IntStream.of(Seeds.from(1, 5, 500));
  }
}
