package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.campaign.network.LoopDisk;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Running;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.FileStore;
import quickfix.FileStoreFactory;
import quickfix.FixVersions;
import quickfix.SessionID;
import quickfix.SessionSettings;

/**
 * Two banks' QuickFIX/J initiators, each with two addresses, report trades while the active server
 * changes.
 */
@Tag("programs")
class FixTakeoverTest {
  private static final String FIRST = "127.0.0.1";
  private static final String SECOND = "127.0.0.2";
  private static final int BURST = 200;
  private static final Duration LONGEST = Duration.ofMinutes(2);

  @TempDir Path folder;

  private final LocalDate valueDate = LocalDate.now(ZoneOffset.UTC).plusDays(2);

  /** TrdRptStatus by bank and reference. */
  private final Map<String, String> acks = new ConcurrentHashMap<>();

  private int deals;

  @BeforeEach
  void requireSecondAddress() {
    FreePorts.assumeAddress(SECOND);
  }

  @Test
  void sessionsFollowAYieldAPauseAndACleanStop() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("ledger")).embed();
        FixDesk desk = new FixDesk(folder, node.url(), 2);
        Running plain = desk.launcher().start("fx", "serve")) {
      plain.awaitOutput(holds("active", plain));
      try (Running first = desk.serveOn(FIRST)) {
        plain.awaitOutput(holds("standby", first));
        try (Running second = desk.serveOn(SECOND)) {
          second.awaitOutput(holds("standby", first));
          connect(desk);

          beginBurst(desk);
          first.pause();
          second.awaitOutput(holds("active", second));
          first.resume();
          first.awaitOutput(holds("standby", second));
          awaitAcks();

          beginBurst(desk);
          second.stop();
          send(desk);
          assertEachTradeOnce(desk);
          assertThat(
                  desk.launcher().inThisJvm("status --json").json().at("/servers/0/pid").asLong())
              .isEqualTo(first.handle().pid());
        }
      }
    }
  }

  @Test
  void sessionsContinueAfterAPowerCut() throws Exception {
    assumeTrue(
        Files.isWritable(Path.of("/dev/loop-control")), "no permission to mount a loop disk");
    try (LoopDisk disk = new LoopDisk(folder.resolve("data"));
        TestNode node = TestNode.in(folder.resolve("ledger")).embed();
        FixDesk desk = new FixDesk(folder, node.url(), 2);
        Running first = desk.serveOn(FIRST)) {
      first.awaitOutput(holds("active", first));
      try (Running second = desk.serveOn(SECOND)) {
        second.awaitOutput(holds("standby", first));
        connect(desk);
        beginBurst(desk);
        first.pause();
        Path unforced = Files.writeString(disk.folder().resolve("unforced"), "lost");
        disk.cutPower();
        first.kill();
        assertThat(unforced.toFile().length()).isZero();
        send(desk);
        assertEachTradeOnce(desk);
      }
    }
  }

  @Test
  void sessionsContinueFromTheFilesOfQuickFixThatEarlierReleasesLeft() throws Exception {
    for (int bank = 0; bank < 2; bank++) {
      SessionID id = new SessionID(FixVersions.BEGINSTRING_FIX44, "TALLYSTICK", "BANK" + bank);
      SessionSettings settings = new SessionSettings();
      settings.setString(
          id, FileStoreFactory.SETTING_FILE_STORE_PATH, folder.resolve("data/fx/fix").toString());
      try (FileStore former = (FileStore) new FileStoreFactory(settings).create(id)) {
        former.setNextSenderMsgSeqNum(4_711);
        former.setNextTargetMsgSeqNum(815);
      }
    }
    try (TestNode node = TestNode.in(folder.resolve("ledger")).embed();
        FixDesk desk = new FixDesk(folder, node.url(), 2)) {
      connect(desk);
      for (FixBank bank : desk.banks) {
        bank.session().setNextSenderMsgSeqNum(815);
        bank.session().setNextTargetMsgSeqNum(4_711);
      }
      desk.serve(desk.launcher());
      send(desk);
      assertEachTradeOnce(desk);
    }
  }

  private static String holds(String role, Running holder) {
    return " %s: .* \\(pid %d\\) holds the lease".formatted(role, holder.handle().pid());
  }

  private void connect(FixDesk desk) throws Exception {
    desk.connectBanks(FIRST, SECOND);
    for (int bank = 0; bank < 2; bank++) {
      String prefix = bank + " ";
      desk.banks
          .get(bank)
          .onMessage(
              ack ->
                  acks.merge(
                      prefix + FixBank.fields(ack, 571),
                      FixBank.fields(ack, 939),
                      (one, other) -> one.equals(other) ? one : "both"));
    }
  }

  /** Returns once the first reports of a burst are acknowledged. */
  private void beginBurst(FixDesk desk) {
    desk.banks.forEach(FixBank::awaitLogon);
    int before = acks.size();
    send(desk);
    await().pollInterval(Duration.ofMillis(1)).atMost(LONGEST).until(() -> acks.size() > before);
  }

  private void send(FixDesk desk) {
    for (int end = deals + BURST; deals < end; deals++) {
      for (int bank = 0; bank < 2; bank++) {
        desk.banks.get(bank).send(FixDesk.report("t" + deals, bank, 1_000 + deals, valueDate));
      }
    }
  }

  private void awaitAcks() {
    await().atMost(LONGEST).untilAsserted(() -> assertThat(acks.size()).isEqualTo(2 * deals));
  }

  private void assertEachTradeOnce(FixDesk desk) {
    awaitAcks();
    assertThat(desk.banks).allSatisfy(bank -> assertThat(bank.sequenceFaults()).isEmpty());
    assertThat(acks.values()).containsOnly("0");
    JsonNode trades = desk.launcher().inThisJvm("fx trade list --json").ok().json().path("trades");
    assertThat(trades.findValuesAsText("state")).hasSize(2 * deals).containsOnly("MATCHED");
  }
}
