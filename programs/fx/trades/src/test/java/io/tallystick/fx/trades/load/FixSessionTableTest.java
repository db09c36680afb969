package io.tallystick.fx.trades.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.fx.trades.currency.Scales;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FixSessionTableTest {
  private static final String OF_A = "sha256:" + "a".repeat(64);
  private static final String OF_B = "sha256:" + "b".repeat(64);
  private static final Set<String> MEMBERS = Set.of("A", "B");
  private static final Scales SCALES = new Scales(Map.of());

  @TempDir Path folder;

  private TableFiles table(String nextOfA, String nextOfB) throws IOException {
    Files.writeString(
        folder.resolve("fix-sessions.csv"),
        """
        member,comp_id,port,certificate,next_certificate,side_of
        A,a,9001,%s,%s,base
        B,b,9002,%s,%s,base
        """
            .formatted(OF_A, nextOfA, OF_B, nextOfB));
    return TableFiles.of(folder, TableFiles.PLAIN);
  }

  @Test
  void theNextCertificateIsStoredAsAFingerprint() throws IOException {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 1, List.of());
    String file = "tls/client/tls.crt";
    String next = FixSessionTable.fingerprint(PemFiles.certificates(folder.resolve(file)).get(0));
    TableFiles table = table(file, "");

    assertThat(table.text(TableFiles.FIX_SESSIONS, SCALES)).contains(next).doesNotContain(file);
    assertThat(FixSessionTable.read(table, MEMBERS).stream().map(FixSession::certificates))
        .containsExactly(List.of(OF_A, next), List.of(OF_B));
  }

  @Test
  void aTableWithoutARenewalIsStoredWithoutTheColumn() throws IOException {
    assertThat(table("", "").text(TableFiles.FIX_SESSIONS, SCALES))
        .doesNotContain("next_certificate");
  }

  @Test
  void noBankRenewsToAnotherBanksCertificate() {
    assertThatThrownBy(() -> FixSessionTable.read(table("", OF_A), MEMBERS))
        .hasMessageContainingAll("line 3, next_certificate", "A has the same one");
    assertThatThrownBy(() -> FixSessionTable.read(table(OF_B, ""), MEMBERS))
        .hasMessageContainingAll("line 3, certificate", "A has the same one");
  }
}
