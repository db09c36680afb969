package io.tallystick.cluster.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.transport.RaftEnvelope;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftOutboxesTest {
  private static final ReplicaId LEADER = new ReplicaId(1, 1);
  private static final ReplicaId FOLLOWER = new ReplicaId(2, 1);

  /** {@code 1:3-5/2} has the term 1, the entries after 3 up to 5, and the commit 2. */
  private static RaftEnvelope request(String text) {
    long[] n = Stream.of(text.split("[:/-]")).mapToLong(Long::parseLong).toArray();
    List<LogEntry> entries =
        LongStream.rangeClosed(n[1] + 1, n[2])
            .mapToObj(index -> LogEntry.noOp(index, n[0]))
            .toList();
    return new RaftEnvelope(
        7, new RaftMessage.AppendRequest(LEADER, FOLLOWER, n[0], n[1], 1, entries, n[3]));
  }

  private static String text(RaftEnvelope envelope) {
    RaftMessage.AppendRequest request = (RaftMessage.AppendRequest) envelope.message();
    long last = request.previousIndex();
    for (LogEntry entry : request.entries()) {
      assertThat(entry.index()).isEqualTo(++last);
    }
    return request.term() + ":" + request.previousIndex() + "-" + last + "/" + request.commit();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a commit alone,                1:3-3/3,                         1:3-3/3",
    "a commit and the next entry,   1:3-3/3 1:3-4/3,                 1:3-4/3",
    "two batches and their commits, 1:3-4/3 1:4-4/4 1:4-5/4 1:5-5/5, 1:3-5/5",
    "a probe that goes back,        1:3-4/3 1:1-4/3,                 1:3-4/3 1:1-4/3",
    "another term,                  1:3-4/3 2:4-5/3,                 1:3-4/3 2:4-5/3",
    "too many entries,              1:0-4096/0 1:4096-4097/0,        1:0-4096/0 1:4096-4097/0",
  })
  void requestsThatContinueEachOtherBecomeOne(String name, String waiting, String sent) {
    List<RaftEnvelope> requests =
        Stream.of(waiting.split(" ")).map(RaftOutboxesTest::request).toList();
    assertThat(RaftOutboxes.joined(requests))
        .map(RaftOutboxesTest::text)
        .containsExactly(sent.split(" "));
  }
}
