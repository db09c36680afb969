package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import quickfix.ConfigError;
import quickfix.MessageUtils;

/**
 * One seeded run in one thread. Two venues report executions to both banks' sessions on two
 * gateways, and replay, resend and cancel them, while connections break, gateways restart and the
 * ledger stalls, loses responses and applies requests late.
 *
 * <p>Venue ONE has two sessions for each bank. Venue TWO has one, and a standby session without a
 * stated venue, which carries only flagged copies. Both venues number their reports from 1. A third
 * of their reports are drop copies, of which some are NDFs that have to become tasks.
 */
final class GatewaySimulation implements FixEvents, AutoCloseable {
  private static final int STEPS = 250;
  private static final List<String> BANKS = List.of("A", "B");
  private static final List<String> VENUES = List.of("ONE", "TWO");

  /**
   * Euros of the trades that are never cancelled, so that different executions have equal terms.
   */
  private static final int CLIP = 10;

  private record Execution(String venue, String execId, String reference, long euros) {}

  private record Side(String bank, Execution execution) {}

  private final Random random;
  private final Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final DeskRules rules;
  private final ClubDesk observer;
  private final List<SimulatedGateway> gateways = new ArrayList<>();
  private final List<SimulatedSession> sessions = new ArrayList<>();
  private final List<List<Posting>> delayed = new ArrayList<>();
  private final List<Execution> executions = new ArrayList<>();
  private final Map<String, Integer> lastReference = new HashMap<>();

  /** By venue and reference. */
  private final Map<List<String>, Execution> reported = new HashMap<>();

  /** A reference under which the venue's own sessions got the acknowledgement. */
  private final Map<Side, String> acknowledged = new HashMap<>();

  private final Set<Execution> cancelled = new HashSet<>();
  private final Set<Side> acknowledgedAnywhere = new HashSet<>();
  private final List<String> unexpected = new ArrayList<>();
  private final List<String> refusedExecIds = new ArrayList<>();
  private boolean hasFaults = true;
  private int faults;

  GatewaySimulation(long seed, Path folder, Path dictionary) throws ConfigError, IOException {
    this.random = new Random(seed);
    this.folder = folder;
    List<FixSession> rows = new ArrayList<>();
    for (String bank : BANKS) {
      rows.add(row(bank, "ONE-1", Optional.of("ONE")));
      rows.add(row(bank, "ONE-2", Optional.of("ONE")));
      rows.add(row(bank, "TWO-1", Optional.empty()));
      rows.add(row(bank, "TWO-STANDBY", Optional.empty()));
    }
    rules = Samples.withBics(rows);
    observer = Clubs.open(ledger, rules, folder.resolve("observer"), () -> Samples.CAPTURE);
    for (String name : List.of("first", "second")) {
      gateways.add(new SimulatedGateway(new StallingLedger(), rules, folder.resolve(name)));
    }
    for (FixSession row : rows) {
      sessions.add(
          new SimulatedSession(
              row,
              gateways.get(sessions.size() % 2),
              dictionary,
              this,
              answer -> answered(row, answer)));
    }
  }

  private static FixSession row(String bank, String name, Optional<String> venue) {
    return new FixSession(
        bank,
        name + '.' + bank,
        1,
        "",
        new FixSession.Dialect(FixSession.SideOf.BASE, 17, false),
        venue,
        Optional.empty());
  }

  private final class StallingLedger extends ForwardingLedger {
    StallingLedger() {
      super(ledger);
    }

    @Override
    public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
      // The other gateway works while this one's request is on its way.
      for (int step = hasFaults ? random.nextInt(12) : 0; step > 0; step--) {
        any(sessions).deliver();
      }
      switch (hasFaults ? random.nextInt(12) : -1) {
        case 0 -> super.submit(rows).join();
        case 1 -> delayed.add(rows);
        default -> {
          return super.submit(rows);
        }
      }
      faults++;
      return CompletableFuture.failedFuture(
          TallystickException.of(ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "no response"));
    }
  }

  /** Returns the number of requests whose outcome a gateway did not learn. */
  int run() throws IOException {
    for (int step = 0; step < STEPS; step++) {
      step();
      check();
    }
    hasFaults = false;
    boolean isBusy = true;
    while (isBusy) {
      isBusy = false;
      for (SimulatedSession session : sessions) {
        isBusy |= session.deliver();
      }
    }
    delayed.forEach(rows -> ledger.submit(rows).join());
    check();
    settle();
    return faults;
  }

  private void step() throws IOException {
    int choice = random.nextInt(40);
    if (choice < 4 || executions.isEmpty()) {
      execute();
    } else if (choice < 10) {
      copy(executions.get(Math.max(0, executions.size() - 1 - random.nextInt(4))));
    } else if (choice < 13) {
      cancel(any(executions));
    } else if (choice == 13) {
      any(sessions).cut();
    } else if (choice == 14) {
      any(gateways).restart(random.nextBoolean());
    } else if (choice == 17) {
      reportNdf();
    } else if (choice < 17 && !delayed.isEmpty()) {
      ledger.submit(delayed.remove(random.nextInt(delayed.size()))).join();
    } else {
      any(sessions).deliver();
    }
  }

  private void execute() {
    String venue = any(VENUES);
    String reference = nextReference(venue);
    boolean isClip = random.nextBoolean();
    // The venues' ExecIDs collide too, but only where the terms differ.
    Execution execution =
        new Execution(
            venue,
            (isClip ? venue : "E") + reference,
            reference,
            isClip ? CLIP : 100L + 10L * executions.size());
    executions.add(execution);
    BANKS.forEach(bank -> send(bank, execution, reference, ""));
  }

  /** The same report again, or a replay under a new reference, with or without a flag. */
  private void copy(Execution execution) {
    String reference = random.nextBoolean() ? execution.reference : nextReference(execution.venue);
    String flag = random.nextInt(4) == 0 ? "" : "97=Y ";
    BANKS.forEach(bank -> send(bank, execution, reference, flag));
  }

  private void send(String bank, Execution execution, String reference, String flag) {
    if (random.nextInt(3) == 0) {
      session(bank, execution.venue, !flag.isEmpty())
          .report(dropCopy(bank, execution, flag + "150=F 17=" + execution.execId));
      return;
    }
    reported.put(List.of(execution.venue, reference), execution);
    session(bank, execution.venue, !flag.isEmpty())
        .report(
            fields(bank, execution, reference)
                .replace("571=", flag + "17=" + execution.execId + " 571="));
  }

  private void cancel(Execution execution) {
    if (execution.euros != CLIP
        && BANKS.stream().allMatch(bank -> acknowledged.containsKey(new Side(bank, execution)))) {
      cancelled.add(execution);
      String reference = nextReference(execution.venue);
      for (String bank : BANKS) {
        if (random.nextBoolean()) {
          session(bank, execution.venue, false)
              .report(
                  dropCopy(bank, execution, "150=H 17=X" + reference + " 19=" + execution.execId));
          continue;
        }
        String change =
            "487=1 17=%s 572=%s"
                .formatted(execution.execId, acknowledged.get(new Side(bank, execution)));
        session(bank, execution.venue, false)
            .report(fields(bank, execution, reference).replace("487=0", change));
      }
    }
  }

  private void reportNdf() {
    Execution ndf = new Execution(any(VENUES), "NDF" + refusedExecIds.size(), "", CLIP);
    refusedExecIds.add(ndf.execId);
    session("A", ndf.venue, false).report(dropCopy("A", ndf, "150=F 167=FXNDF 17=" + ndf.execId));
  }

  private static String dropCopy(String bank, Execution execution, String kind) {
    return bank.equals("A")
        ? FixBank.dropCopy(kind, 1, execution.euros, "B")
        : FixBank.dropCopy(kind, 2, execution.euros, "A");
  }

  private static String fields(String bank, Execution execution, String reference) {
    return bank.equals("A")
        ? FixBank.report(reference, 1, execution.euros, "B")
        : FixBank.report(reference, 2, execution.euros, "A");
  }

  private SimulatedSession session(String bank, String venue, boolean mayBeStandby) {
    return any(
        sessions.stream()
            .filter(
                one ->
                    one.config().member().equals(bank) && one.config().compId().startsWith(venue))
            .filter(one -> mayBeStandby || !isStandby(one.config()))
            .toList());
  }

  private static boolean isStandby(FixSession session) {
    return session.compId().contains("STANDBY");
  }

  private String nextReference(String venue) {
    return lastReference.merge(venue, 1, Integer::sum).toString();
  }

  private void answered(FixSession session, String answer) {
    String reference = MessageUtils.getStringField(answer, 571);
    if (!"0".equals(MessageUtils.getStringField(answer, 939))) {
      // The only refusal that a venue may get: an unflagged copy under a new reference.
      if (!answer.contains("58=repeat_ambiguous") || !answer.contains("487=0")) {
        unexpected.add(answer.replace('\u0001', ' '));
      }
    } else if (answer.contains("487=0")) {
      Side side =
          new Side(
              session.member(), reported.get(List.of(session.compId().substring(0, 3), reference)));
      acknowledgedAnywhere.add(side);
      if (!isStandby(session)) {
        acknowledged.put(side, reference);
      }
    }
  }

  private void check() {
    observer.refresh();
    Map<List<Object>, Integer> captured = new HashMap<>();
    observer
        .book()
        .trades()
        .forEach(
            view -> {
              long euros = view.trade().terms().baseAmount() / 100;
              captured.merge(List.of(view.trade().party(), euros), 1, Integer::sum);
              if (view.state() == TradeState.CANCELLED) {
                assertThat(cancelled)
                    .as("only its own venue cancels %s", view.id())
                    .anyMatch(one -> one.euros == euros);
              }
            });
    for (Execution execution : executions) {
      List<Execution> equal =
          executions.stream().filter(one -> one.euros == execution.euros).toList();
      for (String bank : BANKS) {
        int trades = captured.getOrDefault(List.of(bank, execution.euros), 0);
        long promised =
            equal.stream()
                .filter(one -> acknowledgedAnywhere.contains(new Side(bank, one)))
                .count();
        assertThat(trades)
            .as("%s is captured at most once for %s", execution, bank)
            .isLessThanOrEqualTo(equal.size());
        assertThat((long) trades)
            .as("%s is captured once acknowledged to %s", execution, bank)
            .isGreaterThanOrEqualTo(promised);
      }
    }
  }

  private void settle() {
    assertThat(unexpected).as("refusals").isEmpty();
    assertThat(observer.refusedReports().open().stream().map(one -> one.leg().execId()))
        .as(
            "each refused fill has one task, and nothing else has: %s",
            observer.refusedReports().open())
        .containsExactlyInAnyOrderElementsOf(refusedExecIds);
    Instant valueDate = Samples.CAPTURE.plus(Duration.ofDays(2));
    ClubDesk desk = Clubs.open(ledger, rules, folder.resolve("settling"), () -> valueDate);
    long plenty = 1_000_000_000;
    desk.payIn(new Payment("A", "USD", plenty, "in", false, "test"));
    desk.payIn(new Payment("B", "EUR", plenty, "in", false, "test"));
    desk.openDay(Samples.VALUE_DATE);
    desk.settle();
    assertThat(ledger.net(Accounts.balance("A", "EUR")))
        .as("every execution that was not cancelled settles once")
        .isEqualTo(
            executions.stream()
                .filter(one -> !cancelled.contains(one))
                .mapToLong(one -> one.euros * 100)
                .sum());
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  @Override
  public void session(FixSession session, String state) {}

  @Override
  public void problem(FixSession session, String text) {}

  @Override
  public void misread(FixSession session, String trade, String refusal) {
    unexpected.add(refusal);
  }

  @Override
  public void close() throws IOException {
    for (SimulatedSession session : sessions) {
      session.close();
    }
  }
}
