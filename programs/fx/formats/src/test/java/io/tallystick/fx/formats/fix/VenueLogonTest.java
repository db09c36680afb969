package io.tallystick.fx.formats.fix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.event.SessionEvent.NumbersSet;
import io.tallystick.fx.trades.event.SessionEvent.Stopped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
@Isolated
class VenueLogonTest extends DeskAtVenue {
  @Test
  void secretsReachTheVenueAndNothingElse() throws Exception {
    prepare(
        "NonStopSession=Y AllowUnknownMsgFields=Y",
        "user=bank-a logon_tags=383=8192|115=FX sni=fix.venue.example");
    Files.writeString(folder.resolve("EBS.password"), "\uFEFFsecret old\r\n");
    Files.writeString(folder.resolve("EBS.raw-data"), "secret=raw\n");
    Files.writeString(folder.resolve("EBS.new-password"), "secret new");
    venue.refusal = "wrong password secret old";
    startServer();
    until(() -> log.contains("reason for the logout: wrong password ***"));
    assertThat(venue.logons().get(0))
        .contains("|553=bank-a|", "|554=secret old|", "|95=10|96=secret=raw|")
        .contains("|925=secret new|", "|383=8192|", "|115=FX|");

    // The venue then requests the first logon again.
    venue.session().setNextTargetMsgSeqNum(1);
    venue.refusal = "";
    Files.writeString(folder.resolve("EBS.password"), "secret old");
    venue.send(FixBank.dropCopy("150=F 17=E1 167=FXNDF 554=secret", 1, 50, "B"));
    venue.send(FixBank.report("r1", 1, 20, "B"));
    until(() -> venue.received.stream().anyMatch(message -> message.contains("|35=AR|")));
    until(() -> venue.received.stream().anyMatch(message -> message.contains("|35=4|")));
    assertThat(venue.received).noneMatch(message -> message.contains("***"));
    assertThat(venue.requestedNames()).containsExactly(new SNIHostName("fix.venue.example"));

    assertThat(stored()).contains("554=***", "925=***", "96=***").doesNotContain("secret");
    assertThat(log.toString()).doesNotContain("secret", "parse");
    assertThat(desk().refusedReports().open().toString()).contains("E1").doesNotContain("secret");
  }

  private String stored() throws Exception {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.list(folder.resolve("fix/terms/1"))) {
      for (Path file : files.filter(one -> one.toString().matches(".*\\.st(ore|ate)")).toList()) {
        all.append(Files.readString(file, ISO_8859_1));
      }
    }
    return all.toString();
  }

  @Test
  void aPasswordThatCannotBeReadIsNotSent() throws Exception {
    prepare("NonStopSession=Y", "user=bank-a");
    Files.writeString(folder.resolve("EBS.password"), "secret", UTF_16);
    startServer();
    until(() -> log.toString().contains("EBS.password must have one line"));
    assertThat(venue.logons()).isEmpty();

    Files.writeString(folder.resolve("fixed"), "secret");
    Files.move(folder.resolve("fixed"), folder.resolve("EBS.password"), ATOMIC_MOVE);
    until(venue.session()::isLoggedOn);
  }

  @Test
  void anAcceptedNewPasswordIsThePasswordOfTheNextLogon() throws Exception {
    prepare("NonStopSession=Y AllowUnknownMsgFields=Y", "user=bank-a");
    Files.writeString(folder.resolve("EBS.password"), "first");
    Files.writeString(folder.resolve("EBS.new-password"), "second");
    startServer();
    until(() -> log.toString().contains("logged on with a new password"));

    venue.session().disconnect("maintenance", /* logError= */ false);

    until(() -> venue.logons().size() == 2);
    assertThat(venue.logons().get(1)).contains("|554=second|").doesNotContain("|925=");
  }

  @Test
  void aRefusedNewPasswordLeavesTheOldOneInUse() throws Exception {
    prepare("NonStopSession=Y AllowUnknownMsgFields=Y", "user=bank-a");
    Files.writeString(folder.resolve("EBS.password"), "first");
    Files.writeString(folder.resolve("EBS.new-password"), "weak");
    venue.logonStatus = "3";
    startServer();
    until(() -> log.toString().contains("the venue refuses the new password"));

    venue.session().disconnect("maintenance", /* logError= */ false);

    until(() -> venue.logons().size() == 2);
    assertThat(venue.logons().get(1)).contains("|554=first|");
  }

  @Test
  void renamingTheNewPasswordEndsTheWaitAfterARefusal() throws Exception {
    prepare("NonStopSession=Y AllowUnknownMsgFields=Y", "user=bank-a");
    Path password = Files.writeString(folder.resolve("EBS.password"), "first");
    Path next = Files.writeString(folder.resolve("EBS.new-password"), "second");
    venue.refusal = "Logon failed: not authorized";
    startServer();
    until(
        () -> {
          jumpTo(now().plusSeconds(2));
          return !alarms.isEmpty();
        });
    assertThat(venue.logons()).hasSize(1);

    venue.refusal = "";
    Files.move(next, password, ATOMIC_MOVE);

    until(venue.session()::isLoggedOn);
  }

  @Test
  void aRefusalWithALowNumberStopsTheSessionWhateverItsText() throws Exception {
    prepare("NonStopSession=Y", "");
    startServer();
    until(venue.session()::isLoggedOn);
    venue.send(FixBank.report("r1", 1, 20, "B"));
    venue.send(FixBank.report("r2", 1, 30, "B"));
    untilCaptured(2);

    venue.refusal = "Logon rejected";
    venue.session().disconnect("maintenance", /* logError= */ false);
    venue.session().setNextSenderMsgSeqNum(2);

    until(() -> status().stop().isPresent());
    assertThat(status().stop().orElseThrow().cause()).isEqualTo(Stopped.Cause.OURS_TOO_HIGH);
  }

  @Test
  void aRefusedPasswordIsNotSentAgainForHalfAnHour() throws Exception {
    prepare("NonStopSession=Y", "user=bank-a");
    Files.writeString(folder.resolve("EBS.password"), "mistyped");
    venue.refusal = "Invalid username or password";
    startServer();
    until(() -> log.contains("reason for the logout: Invalid username or password"));

    until(
        () -> {
          jumpTo(now().plusSeconds(2));
          return !alarms.isEmpty();
        });
    assertThat(alarms).containsExactly("fix_session_down");
    assertThat(venue.logons()).hasSize(1);

    venue.refusal = "";
    jumpTo(now().plus(RefusedLogon.PAUSE));
    until(venue.session()::isLoggedOn);
  }

  @Test
  void aVenueThatRefusesANumberAsTooHighStopsTheSessionAndALowerOneOpensATask() throws Exception {
    prepare("NonStopSession=Y", "");
    startServer();
    until(venue.session()::isLoggedOn);
    venue.refusal = "Invalid MsgSeqNum: expected 1, received 2";
    venue.session().disconnect("maintenance", /* logError= */ false);
    until(() -> status().stop().isPresent());
    assertThat(status().stop().orElseThrow().cause()).isEqualTo(Stopped.Cause.OURS_TOO_HIGH);
    assertThat(status().gap()).isEmpty();

    desk().sessionTasks().write(new NumbersSet("EBS", Instant.ofEpochSecond(1), 0, 1));

    until(() -> status().gap().isPresent());
  }

  @ParameterizedTest(name = "the venue's number moves by {0}")
  @CsvSource({"0, false", "5, true"})
  void aRefusedLogonOpensATaskUnlessTheVenuesNumbersContinue(int moved, boolean isTask)
      throws Exception {
    prepare("NonStopSession=Y", "");
    startServer();
    until(venue.session()::isLoggedOn);
    venue.send(FixBank.report("r1", 1, 20, "B"));
    until(() -> venue.received.stream().anyMatch(message -> message.contains("|35=AR|")));
    venue.refusal = "Logon rejected";
    venue.session().disconnect("maintenance", /* logError= */ false);
    venue.session().setNextSenderMsgSeqNum(venue.session().getExpectedSenderNum() + moved);
    until(() -> log.contains("reason for the logout: Logon rejected"));
    stopServer();

    venue.refusal = "";
    venue.send(FixBank.report("r2", 1, 30, "B"));
    startServer();
    untilCaptured(2);
    listen(gateway);
    venue.send(FixBank.report("r3", 1, 40, "B"));
    untilCaptured(3);
    assertThat(status().gap().isPresent()).isEqualTo(isTask);
  }

  @Test
  void aRefusalWithTheNumberOneSkipsNoFill() throws Exception {
    prepare("NonStopSession=Y", "");
    venue.refusal = "Logon rejected";
    startServer();
    until(() -> log.contains("logged out") && !venue.session().hasResponder());

    venue.session().getStore().reset();
    venue.send(FixBank.dropCopy("150=F 17=E1", 1, 50, "B"));
    venue.refusal = "";
    untilCaptured(1);
  }

  @Test
  void aSequenceResetThatSkipsMessagesOpensATask() throws Exception {
    prepare("NonStopSession=Y", "");
    startServer();
    until(venue.session()::isLoggedOn);
    venue.send("35=4 36=50");
    until(() -> status().gap().isPresent());
  }

  @Test
  void aFillFromBeforeTheLogonIsNotCapturedBesideTheTradeOfAFile() throws Exception {
    prepare("NonStopSession=Y", "");
    Desk desk = desk();
    Trade fill =
        new ReportReader(desk.rules().fixSessions().get(0), desk.rules())
            .read(FixFields.of(FixBank.wire(FixBank.report("f1", 1, 20, "B"))))
            .trade();
    desk.apply(List.of(TradeMessage.of(fill)));
    startServer();
    until(venue.session()::isLoggedOn);

    venue.send(FixBank.report("late", 1, 20, "B"));
    venue.send(
        FixBank.report("new", 1, 20, "B")
            .replace("60=20261110-12:00:00", "60=" + timestamp(now().plusSeconds(90))));
    untilCaptured(2);
    until(() -> desk().refusedReports().isAnyOpen());
    assertThat(desk().refusedReports().open())
        .singleElement()
        .satisfies(
            task ->
                assertThat(task.leg().execId() + ' ' + task.reason())
                    .startsWith("late repeat_ambiguous"));
  }

  @Test
  void aClosedSessionLeavesNoThread() throws Exception {
    prepare("NonStopSession=Y", "");
    Set<Thread> before = threadsOfSessions();
    startServer();
    until(venue.session()::isLoggedOn);
    assertThat(gateway.hasTriedAllPorts()).isTrue();
    assertThat(before.containsAll(threadsOfSessions())).isFalse();

    stopServer();
    assertThat(gateway.hasTriedAllPorts()).isFalse();
    until(() -> before.containsAll(threadsOfSessions()));
  }

  /** Without the venue's pool of I/O threads, which grows with its connections. */
  private static Set<Thread> threadsOfSessions() {
    List<String> names = List.of("fix-", "QF", "NioSocketConnector");
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> names.stream().anyMatch(thread.getName()::startsWith))
        .collect(Collectors.toSet());
  }
}
