package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import io.tallystick.account.AccountCommand.Decline;
import io.tallystick.account.AccountCommand.EndWait;
import io.tallystick.account.AccountCommand.GrantRows;
import io.tallystick.account.AccountCommand.Inquire;
import io.tallystick.account.AccountCommand.LetWait;
import io.tallystick.account.AccountCommand.ShowPast;
import io.tallystick.account.AccountCommand.ShowWaiting;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.chain.Chain;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Messages between nodes about chains that wait for approvals. */
class AccountCodecTest {
  private static final Id ROUND = new Id(0x11, 0x22);
  private static final int DIGEST_BYTES = 32;
  private static ActorTestKit kit;
  private static AccountSerializer serializer;

  private final byte[] rows = new byte[256];
  private final byte[] whole = new byte[DIGEST_BYTES];

  @BeforeAll
  static void start() {
    kit = ActorTestKit.create();
    serializer = new AccountSerializer((ExtendedActorSystem) Adapter.toClassic(kit.system()));
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  private static ReturnedReply reply() {
    return new ReturnedReply(kit.createTestProbe(RemoteAnswer.class).getRef(), 5);
  }

  private GrantRows ask() {
    Arrays.fill(whole, (byte) 9);
    rows[130] = 7;
    return new GrantRows(ROUND, whole, rows, System.nanoTime() - 1, reply());
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  @Test
  void bytesOfTheEndOfAWaitAreTheseForEver() {
    EndWait end = new EndWait(ROUND, true, 54);
    byte[] bytes = serializer.toBinary(end);
    assertThat(hex(bytes))
        .isEqualTo(
            "01160000" + "4855885d" + "1100000000000000" + "2200000000000000" + "01" + "36000000");
    assertThat(serializer.fromBinary(bytes, "")).isEqualTo(end);
  }

  @Test
  void bytesOfARequestForGrantsEndWithTheseForEver() {
    byte[] bytes = serializer.toBinary(ask());
    assertThat(bytes[1]).isEqualTo((byte) 20);
    assertThat(hex(bytes))
        .endsWith(
            "00000000"
                + "11000000000000002200000000000000"
                + "02000000"
                + hex(rows)
                + "09".repeat(DIGEST_BYTES));
    GrantRows read = (GrantRows) serializer.fromBinary(bytes, "");
    assertThat(read.chain()).isEqualTo(ROUND);
    assertThat(read.rows()).isEqualTo(rows);
    assertThat(read.whole()).isEqualTo(whole);
  }

  @Test
  void bytesOfAChainThatIsToWaitEndWithTheseForEver() {
    LetWait wait = new LetWait(rows, new Id(3, 4), 6, System.nanoTime() - 1, reply());
    byte[] bytes = serializer.toBinary(wait);
    assertThat(bytes[1]).isEqualTo((byte) 21);
    assertThat(hex(bytes))
        .endsWith(
            "00000000" + "03000000000000000400000000000000" + "06000000" + "02000000" + hex(rows));
    LetWait read = (LetWait) serializer.fromBinary(bytes, "");
    assertThat(read.rows()).isEqualTo(rows);
    assertThat(read.maker()).isEqualTo(new Id(3, 4));
    assertThat(read.makerKey()).isEqualTo(6);
  }

  @Test
  void anInquiryCarriesItsRows() {
    byte[] bytes = serializer.toBinary(new Inquire(rows, reply()));
    assertThat(bytes[1]).isEqualTo((byte) 26);
    assertThat(((Inquire) serializer.fromBinary(bytes, "")).rows()).isEqualTo(rows);
  }

  @Test
  void aChainWithNotesWaitsWithThem() {
    byte[] notes = {9, 8, 7};
    LetWait wait = new LetWait(rows, notes, Id.ZERO, 0, System.nanoTime() - 1, reply());
    byte[] bytes = serializer.toBinary(wait);
    assertThat(bytes[1]).isEqualTo((byte) 24);
    assertThat(((LetWait) serializer.fromBinary(bytes, "")).annotations()).isEqualTo(notes);
  }

  @Test
  void onlyADeclineWithAReasonIsSentInAWayThatEarlierReleasesDoNotKnow() {
    Map.of("", 25, "wrong payée", 27)
        .forEach(
            (reason, kind) -> {
              byte[] bytes =
                  serializer.toBinary(new Decline(ROUND, ROUND, new byte[64], reason, reply()));
              assertThat((int) bytes[1]).isEqualTo(kind);
              assertThat(((Decline) serializer.fromBinary(bytes, "")).reason()).isEqualTo(reason);
            });
    byte[] past = serializer.toBinary(new ShowPast(WaitingCursor.END, 10, reply()));
    assertThat((ShowPast) serializer.fromBinary(past, ""))
        .extracting(ShowPast::before, ShowPast::limit)
        .containsExactly(WaitingCursor.END, 10);
  }

  @Test
  void onlyAListForAKeyIsAskedForInAWayThatEarlierReleasesDoNotKnow() {
    Id what = new Id(3, 4);
    String place = "01" + "0700000000000000" + "03000000000000000400000000000000" + "0a000000";
    ShowWaiting all = new ShowWaiting(new WaitingCursor(7, what), 10, Id.ZERO, reply());
    byte[] bytes = serializer.toBinary(all);
    assertThat(bytes[1]).isEqualTo((byte) 17);
    assertThat(hex(bytes)).endsWith(place);
    assertThat(((ShowWaiting) serializer.fromBinary(bytes, "")).approver()).isEqualTo(Id.ZERO);
    byte[] forOne = serializer.toBinary(new ShowWaiting(all.after(), 10, ROUND, reply()));
    assertThat(forOne[1]).isEqualTo((byte) 23);
    assertThat(hex(forOne)).endsWith(place + "11000000000000002200000000000000");
    ShowWaiting read = (ShowWaiting) serializer.fromBinary(forOne, "");
    assertThat(read.approver()).isEqualTo(ROUND);
    assertThat(read.after()).isEqualTo(all.after());
    assertThat(read.limit()).isEqualTo(10);
  }

  @Test
  void noMoreRowsAreReadThanAChainHas() {
    byte[] tooMany = new byte[(Chain.ROWS_MAX + 1) * 128];
    byte[] bytes = serializer.toBinary(new LetWait(tooMany, Id.ZERO, 0, 0, reply()));
    assertThatThrownBy(() -> serializer.fromBinary(bytes, ""))
        .isInstanceOf(TallystickException.class);
  }
}
