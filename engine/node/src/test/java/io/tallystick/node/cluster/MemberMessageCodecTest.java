package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.clock.ClockReport;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.journal.DataCentreUse;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MemberMessageCodecTest {
  private static final ReplicaId REPLICA = new ReplicaId(3, 1_795_000_000_000L);
  private static final Membership MEMBERS =
      Membership.ofVoters(List.of(new ReplicaId(1, 5), REPLICA)).withLearner(new ReplicaId(4, 1));
  private static final Founding FOUNDING =
      new Founding(
          new GroupIdentity("main", new UUID(1, 2), 2, 99, new byte[32], 7, Optional.empty()),
          MEMBERS);

  static Stream<MemberMessage> messages() {
    return Stream.of(
        new MemberMessage.WhoAreYou(1, 77),
        new MemberMessage.IAm(
            3, 77, REPLICA, Optional.empty(), 0, false, Optional.empty(), Optional.empty()),
        new MemberMessage.WantStart(3, 78),
        new MemberMessage.StartAt(1, 78, new LogStart(12, 3, MEMBERS), 9),
        new MemberMessage.WantBatches(3, 79, 8, 1 << 20),
        new MemberMessage.Refused(1, 80, ErrorKind.UNAVAILABLE, "peer_starting", "no", "", ""),
        new MemberMessage.Refused(1, 80, ErrorKind.NOT_FOUND, "node_not_found", "no", "node", "9"),
        new MemberMessage.Ordered(1, 81, MemberMessage.Act.LEAD, 3, ""),
        new MemberMessage.Done(1, 81),
        new MemberMessage.Reads(2, 2),
        new MemberMessage.Built(2, "b8628f6"),
        new MemberMessage.Heap(2, 6L << 30),
        new MemberMessage.WantTime(2, 7),
        new MemberMessage.Time(2, 7, new ClockReport(11, 12, OptionalLong.of(13))),
        new MemberMessage.Time(2, 7, new ClockReport(11, 12, OptionalLong.empty())),
        new MemberMessage.ReadsMessages(2, 1),
        new MemberMessage.LinkPort(2, 65_535),
        new MemberMessage.Removed(1, REPLICA),
        new MemberMessage.Invited(2, 4, "10.0.0.4:25520"),
        new MemberMessage.Standing(2, 1_795_000_000_123_456_789L, -1),
        new MemberMessage.Hello(3, REPLICA, "[::1]:25520", "http://h:1", true, false, true));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void everyMessageIsReadAsItWasWritten(MemberMessage message) {
    assertThat(MemberMessageCodec.decode(MemberMessageCodec.encode(message))).isEqualTo(message);
  }

  @Test
  void aGroupIsReadAsItWasWritten() {
    MemberMessage.IAm sent =
        new MemberMessage.IAm(
            3, 77, REPLICA, Optional.of(FOUNDING), 12, true, Optional.empty(), Optional.empty());
    MemberMessage.IAm read =
        (MemberMessage.IAm) MemberMessageCodec.decode(MemberMessageCodec.encode(sent));
    Founding founding = read.founding().orElseThrow();
    assertThat(founding.members()).isEqualTo(MEMBERS);
    assertThat(founding.identity().restoredHash()).containsExactly(new byte[32]);
    assertThat(founding.identity()).usingRecursiveComparison().isEqualTo(FOUNDING.identity());
    assertThat(read.leads()).isTrue();
    assertThat(read.logFirstIndex()).isEqualTo(12);
  }

  /** Releases up to 0.5.0 refuse a message with bytes left over. */
  @Test
  void theRecoveryAndTheViewAreSentOnlyToANodeThatAsksForThem() {
    GroupIdentity.RecoveryStamp stamp = new GroupIdentity.RecoveryStamp(new UUID(5, 6), 1_000);
    Optional<Founding> recovered =
        Optional.of(new Founding(FOUNDING.identity().with(stamp), MEMBERS));
    Optional<MemberMessage.GroupView> view = Optional.of(new MemberMessage.GroupView(3, true, 44));
    MemberMessage.IAm full =
        new MemberMessage.IAm(
            3,
            77 | MemberMessage.WhoAreYou.IN_FULL,
            REPLICA,
            recovered,
            12,
            true,
            view,
            Optional.empty());

    assertThat(MemberMessageCodec.decode(MemberMessageCodec.encode(full)))
        .usingRecursiveComparison()
        .isEqualTo(full);
    assertThat(
            MemberMessageCodec.encode(
                new MemberMessage.IAm(3, 77, REPLICA, recovered, 12, true, view, Optional.empty())))
        .isEqualTo(
            MemberMessageCodec.encode(
                new MemberMessage.IAm(
                    3,
                    77,
                    REPLICA,
                    Optional.of(FOUNDING),
                    12,
                    true,
                    Optional.empty(),
                    Optional.empty())));
  }

  /** Releases up to 0.8 refuse a message with bytes left over, and return a request's number. */
  @Test
  void theDataCentreIsSentOnlyToANodeThatAsksForIt() {
    long unasked = 77 | MemberMessage.WhoAreYou.IN_FULL;
    long asked = unasked | MemberMessage.WhoAreYou.WITH_DATA_CENTRE;
    Optional<DataCentreUse> use = Optional.of(new DataCentreUse("dc1", true));

    for (MemberMessage sent : List.of(empty(asked, use), empty(asked, Optional.empty()))) {
      assertThat(MemberMessageCodec.decode(MemberMessageCodec.encode(sent))).isEqualTo(sent);
    }
    assertThat(MemberMessageCodec.encode(empty(unasked, use)))
        .isEqualTo(MemberMessageCodec.encode(empty(unasked, Optional.empty())))
        .hasSameSizeAs(MemberMessageCodec.encode(empty(asked, Optional.empty())));
  }

  private static MemberMessage empty(long request, Optional<DataCentreUse> use) {
    return new MemberMessage.IAm(
        3, request, REPLICA, Optional.empty(), 0, false, Optional.empty(), use);
  }

  @Test
  void batchesAreReadAsTheyWereWritten() {
    MemberMessage.Batches read =
        (MemberMessage.Batches)
            MemberMessageCodec.decode(
                MemberMessageCodec.encode(
                    new MemberMessage.Batches(
                        1, 79, 9, new int[] {2, 3}, new byte[] {1, 2, 3, 4, 5})));
    assertThat(read.firstHeight()).isEqualTo(9);
    assertThat(read.lengths()).containsExactly(2, 3);
    assertThat(read.bytes()).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void aCheckpointIsReadAsItWasWritten() {
    MemberMessage.LogCheckpoint read =
        (MemberMessage.LogCheckpoint)
            MemberMessageCodec.decode(
                MemberMessageCodec.encode(new MemberMessage.LogCheckpoint(1, new byte[] {7, 8})));
    assertThat(read.from()).isEqualTo(1);
    assertThat(read.note()).containsExactly(7, 8);
  }

  @Test
  void theBytesAreThese() {
    assertThat(
            HexFormat.of().formatHex(MemberMessageCodec.encode(new MemberMessage.WhoAreYou(1, 77))))
        .isEqualTo("0100000001000000000000004d86e41aa6");
  }

  /** A node of 0.8 takes a peer without these reports for an older one. */
  @Test
  void reportsKeepTheLayoutsOfTheLastRelease() {
    byte[] bytes = MemberMessageCodec.encode(new MemberMessage.Reads(2, 2));
    byte done = 11;
    assertThat(bytes).startsWith(done, 0, 0, 0, 2, -1, -1, -1, -1, -1, -1, -1, -2).hasSize(17);
    assertThat(MemberMessageCodec.encode(new MemberMessage.Built(2, "b8628f6")))
        .isEqualTo(
            MemberMessageCodec.encode(
                new MemberMessage.Refused(
                    2, -1, ErrorKind.UNAVAILABLE, "built", "b8628f6", "", "")));
    assertThat(MemberMessageCodec.encode(new MemberMessage.Heap(2, 512)))
        .isEqualTo(
            MemberMessageCodec.encode(
                new MemberMessage.Refused(2, -2, ErrorKind.UNAVAILABLE, "heap", "512", "", "")));
    assertThat(MemberMessageCodec.encode(new MemberMessage.ReadsMessages(2, 1)))
        .isEqualTo(
            MemberMessageCodec.encode(
                new MemberMessage.Refused(2, -3, ErrorKind.UNAVAILABLE, "messages", "1", "", "")));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void everyFlippedBitAndEveryCutIsFound(MemberMessage message) {
    byte[] bytes = MemberMessageCodec.encode(message);
    for (int bit = 0; bit < bytes.length * 8; bit++) {
      byte[] flipped = bytes.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      assertThatThrownBy(() -> MemberMessageCodec.decode(flipped))
          .isInstanceOfSatisfying(
              TallystickException.class,
              damaged -> assertThat(damaged.code()).isEqualTo("member_message_damaged"));
    }
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = java.util.Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> MemberMessageCodec.decode(cut))
          .isInstanceOf(TallystickException.class);
    }
  }
}
