package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.event.SessionEvent.Gap;
import io.tallystick.fx.trades.event.SessionEvent.Received;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import quickfix.Message;

/**
 * A venue that, like CME STP, sends its trades only to a subscriber, from the requested time on.
 */
@Tag("ci")
@Isolated
class VenueSubscriptionTest extends DeskAtVenue {
  private static final String CELLS =
      "subscribe=yes subscribe_tags=448=ACME|452=7|448=ACME2|452=7|442=2 logon_tags=50=API|57=STP reset_on_logon=every";

  private record Deal(String time, String report) {}

  private final List<Deal> deals = new CopyOnWriteArrayList<>();

  /** Tag 779 of each request. */
  private final List<String> starts = new CopyOnWriteArrayList<>();

  private volatile String subscriber = "";

  /** 749 and 750 of the venue's answers; empty if it gives none. */
  private volatile String answer = "749=0 750=0";

  private void subscribe() throws Exception {
    prepare("NonStopSession=Y AllowUnknownMsgFields=Y", CELLS);
    venue.application = this::answer;
    startServer();
    until(() -> starts.size() == 1);
  }

  private synchronized void answer(Message request) {
    String id = FixBank.fields(request, 568);
    String start = FixBank.fields(request, 779);
    subscriber = answer.equals("749=0 750=0") ? id : "";
    if (!answer.isEmpty()) {
      venue.send("35=AQ 568=" + id + " 569=1 " + answer);
    }
    deals.stream().filter(deal -> deal.time.compareTo(start) >= 0).forEach(this::send);
    starts.add(start);
  }

  private void send(Deal deal) {
    if (!subscriber.isEmpty() && venue.session().isLoggedOn()) {
      venue.send(deal.report.replace("35=AE", "35=AE 568=" + subscriber + " 779=" + deal.time));
    }
  }

  /** All deals have the same terms. */
  private synchronized Instant deal(String counterparty) {
    Instant time = now().truncatedTo(ChronoUnit.SECONDS);
    String report =
        FixBank.report("r" + deals.size() + " 1003=D" + deals.size(), 1, 20, counterparty);
    deals.add(new Deal(timestamp(time), report));
    send(deals.get(deals.size() - 1));
    return time;
  }

  /** Time passes meanwhile, since the start moves only an hour after the replay. */
  private void untilReceived(Supplier<Instant> time) {
    until(
        () -> {
          if (status().received().map(Received::until).equals(Optional.of(time.get()))) {
            return true;
          }
          jumpTo(now().plus(Duration.ofMinutes(10)));
          venue.session().generateHeartbeat();
          return false;
        });
  }

  private void untilAfterSomeSeconds(Callable<Boolean> condition) {
    until(
        () -> {
          jumpTo(now().plusSeconds(3));
          return condition.call();
        });
  }

  @Test
  void aNewServerContinuesAMinuteBeforeTheLastReportAndCapturesEachOnce() throws Exception {
    subscribe();
    jumpTo(now().plusSeconds(20));
    deal("STRANGER");
    Instant last = deal("B");
    untilCaptured(1);
    untilReceived(() -> last);
    desk().refusedReports().dismiss(List.of(desk().refusedReports().open().get(0).id()));
    stopServer();

    jumpTo(now().plus(Duration.ofHours(5)));
    deal("B");
    startServer();
    untilCaptured(2);
    jumpTo(now().plusSeconds(20));
    Instant live = deal("B");
    untilCaptured(3);
    untilReceived(() -> live);

    assertThat(starts).hasSize(2).endsWith(timestamp(last.minusSeconds(60)));
    assertThat(status().gap()).isEmpty();
    assertThat(desk().refusedReports().open()).isEmpty();
    assertThat(alarms).isEmpty();
    assertThat(venue.received)
        .allSatisfy(
            message ->
                assertThat(message)
                    .contains("|50=API|", "|57=STP|")
                    .doesNotContain("|35=AR|", "|35=j|", "|35=3|"))
        .filteredOn(message -> message.contains("|35=AD|"))
        .hasSize(2)
        .allSatisfy(
            request ->
                assertThat(request)
                    .contains(
                        "|263=1|", "|569=1|", "|442=2|", "|453=2|448=ACME|452=7|448=ACME2|452=7|"));
  }

  @Test
  void aRefusalIsAnAlarmAndATaskUntilTheVenueAcceptsTheReplay() throws Exception {
    subscribe();
    until(() -> status().received().isPresent());
    stopServer();
    Instant missed = deal("B");
    answer = "749=99 750=2 58=upstream";
    startServer();
    until(() -> alarms.contains("fix_session_unsubscribed") && status().gap().isPresent());
    Gap gap = status().gap().orElseThrow();
    assertThat(missed).isBetween(gap.from(), gap.to());
    assertThat(starts).hasSize(2);

    answer = "749=0 750=0";
    untilAfterSomeSeconds(() -> desk().captured() == 1);
    until(() -> status().gap().isEmpty());
  }

  @Test
  void theFirstRequestReachesBackToTheFirstTryToConnect() throws Exception {
    prepare("NonStopSession=Y AllowUnknownMsgFields=Y", CELLS);
    venue.application = this::answer;
    venue.session().logout();
    startServer();
    until(() -> status().received().isPresent());
    deal("B");
    jumpTo(now().plus(Duration.ofMinutes(10)));

    venue.session().logon();
    untilAfterSomeSeconds(() -> desk().captured() == 1);
  }

  @Test
  void aRenamedSessionContinuesWhereItsVenuesLastOneEnded() throws Exception {
    Instant last = now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofHours(2));
    prepare("NonStopSession=Y AllowUnknownMsgFields=Y", CELLS);
    desk().sessionTasks().write(new Received("FORMER", last, "EBS"));
    desk().sessionTasks().write(new Received("OTHER", last.plusSeconds(600), "FXALL"));
    venue.application = this::answer;
    startServer();

    until(() -> starts.size() == 1);
    assertThat(starts).containsExactly(timestamp(last.minusSeconds(60)));
  }

  @Test
  void theTimeSinceARemovedSessionWithoutASubscriptionWasHeardIsATask() throws Exception {
    Instant last = now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofHours(2));
    VenueState removed = new VenueState();
    removed.heard = Optional.of(last);
    removed.write(Files.createDirectories(folder.resolve("fix/terms/1")).resolve("FORMER.state"));

    subscribe();

    untilAfterSomeSeconds(() -> status().gap().isPresent());
    assertThat(status().gap().orElseThrow().from()).isEqualTo(last.minusSeconds(60));
  }

  @Test
  void aSubscriptionThatTheVenueEndsIsRequestedAgain() throws Exception {
    subscribe();
    String ended = subscriber;
    subscriber = "";
    venue.send("35=AQ 568=" + ended + " 569=1 749=99 750=2");
    deal("B");
    until(() -> alarms.contains("fix_session_unsubscribed"));
    untilAfterSomeSeconds(() -> desk().captured() == 1);
  }

  @Test
  void anUnansweredRequestIsAnAlarmAndIsNotRepeated() throws Exception {
    answer = "";
    subscribe();
    untilAfterSomeSeconds(() -> alarms.contains("fix_session_unsubscribed"));
    assertThat(starts).hasSize(1);
  }

  @Test
  void aRequestThatTheVenuesEngineRejectsIsAnAlarm() throws Exception {
    prepare("NonStopSession=Y AllowUnknownMsgFields=N", CELLS);
    startServer();
    until(() -> alarms.contains("fix_session_unsubscribed"));
  }

  @Test
  void anOutageBeyondTheVenuesMemoryOpensATask() throws Exception {
    Instant last = now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofDays(40));
    prepare("NonStopSession=Y AllowUnknownMsgFields=Y", CELLS);
    desk().sessionTasks().write(new Received("EBS", last, "EBS"));
    venue.application = this::answer;
    startServer();
    until(() -> status().gap().isPresent());
    assertThat(status().gap().orElseThrow().from()).isBefore(last);
    assertThat(starts.get(0)).isGreaterThan(timestamp(now().minus(Duration.ofDays(31))));

    // A quiet month must not put the next subscription out of reach.
    untilReceived(() -> now().truncatedTo(ChronoUnit.DAYS).minus(Duration.ofDays(7)));
  }
}
