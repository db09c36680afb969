package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.storage.archive.S3Packs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Packs in a real store that speaks S3. */
@Tag("recovery")
class S3CopyTest {
  @Test
  void packsAreListedAndReadAndReplacedOnlyOnPurpose(@TempDir Path folder) throws IOException {
    try (SeaweedFs s3 = SeaweedFs.start(folder);
        PackStore packs = S3Packs.open(s3.address("a/b"), s3.access());
        PackStore beside = S3Packs.open(s3.address("a/b-2/"), s3.access())) {
      assertThat(packs.newest()).isZero();
      assertThat(packs.read(1)).isEmpty();
      assertThat(packs.add(9_999, new byte[] {1})).isTrue();
      assertThat(packs.add(10_000, new byte[] {2})).isTrue();
      assertThat(packs.add(10_000, new byte[] {3})).isFalse();
      assertThat(packs.read(10_000).orElseThrow()).containsExactly(2);
      assertThat(packs.newest()).isEqualTo(10_000);
      packs.replace(10_000, new byte[] {4, 5});
      assertThat(packs.read(10_000).orElseThrow()).containsExactly(4, 5);
      assertThat(packs.read(10_000, 1).orElseThrow()).containsExactly(4);
      assertThat(beside.newest()).isZero();

      NodeSettings.S3 right = s3.access();
      NodeSettings.S3 wrong =
          new NodeSettings.S3(
              right.endpoint(), right.region(), right.accessKeyId(), "wrong", "", false);
      try (PackStore refused = S3Packs.open(s3.address("a/b"), wrong)) {
        assertThatThrownBy(() -> refused.read(10_000)).hasMessageContaining("is unavailable");
      }
      NodeSettings.S3 none =
          new NodeSettings.S3(right.endpoint(), right.region(), "", "", "", false);
      assertThatThrownBy(() -> S3Packs.open(s3.address("a"), none))
          .hasMessageContaining("set AWS_ACCESS_KEY_ID");
    }
  }
}
