package io.tallystick.storage.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node restarts while another one is stopped. */
class FormatsFileTest {
  private static final Membership MEMBERS =
      Membership.ofVoters(List.of(new ReplicaId(1, 1), new ReplicaId(2, 1), new ReplicaId(3, 1)));

  @TempDir Path data;

  private FormatsFile open() {
    return new FormatsFile(new NodeFolder(data), new GroupFormat(1, () -> MEMBERS));
  }

  private void keepReportsOfAll() {
    FormatsFile formats = open();
    formats.format().reported(2, GroupFormat.NEWEST);
    formats.format().reported(3, GroupFormat.NEWEST);
    formats.keep();
  }

  @Test
  void whatTheOthersReportedOutlivesARestart() {
    assertThat(open().format().waitsFor()).containsExactly(2, 3);
    keepReportsOfAll();
    assertThat(open().format().current()).isEqualTo(GroupFormat.NEWEST);
  }

  @Test
  void aDamagedFileCountsAsNone() throws Exception {
    keepReportsOfAll();
    Files.write(data.resolve("formats"), new byte[] {1, 2, 3});
    assertThat(open().format().current()).isEqualTo(GroupFormat.OLDEST);
  }

  @Test
  void aMemberThatNeverReportedDoesNotLowerTheFormatAfterARestart() {
    FormatsFile formats = open();
    formats.format().stored(GroupFormat.CAPPED);
    formats.keep();
    assertThat(open().format().allows(GroupFormat.CAPPED)).isTrue();
  }
}
