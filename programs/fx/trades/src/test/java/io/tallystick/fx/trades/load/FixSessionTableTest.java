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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          logon_tags                        ; 50=FX|554=hunter2      ; stored on the ledger
          logon_tags                        ; 50=FX 96=hunter2       ; stored on the ledger
          logon_tags                        ; 0925 = hunter2         ; stored on the ledger
          logon_tags                        ; hunter2                ; such as 50=FX
          logon_tags                        ; 50=FX 57=DROP          ; such as 50=FX
          logon_tags                        ; 50=${user.home}        ; such as 50=FX
          logon_tags                        ; 141=Y                  ; tag 141
          user,logon_tags                   ; a,553=b                ; tag 553
          sni                               ; 10.0.0.1               ; a host name
          subscribe                         ; always                 ; yes or no
          subscribe_tags                    ; 448=A                  ; requires yes
          subscribe,subscribe_tags          ; yes,554=hunter2        ; stored on the ledger
          subscribe,subscribe_tags          ; yes,452=7|448=A        ; begins with tag 448
          subscribe,subscribe_tags          ; yes,448=A|452=7|452=1  ; tag 452
          subscribe,subscribe_tags          ; yes,779=20270101       ; tag 779
          ca                                ; public                 ; replaces certificate
          reset_on_logon                    ; first                  ; requires reset_at
          reset_on_logon                    ; Y                      ; never, first or every
          reset_day                         ; Fri                    ; requires reset_at
          reset_at,zone,reset_day           ; 17:00,UTC,S            ; a day such as
          reset_at,zone,start_day           ; 17:00,UTC,Sun          ; one in reset_day
          reset_at,zone,start_day,reset_day ; 17:00,UTC,Sun-Thu,Fri  ; one in reset_day
          """)
  void aWrongLogonOrScheduleIsRefusedWithoutItsSecret(String titles, String cells, String remedy)
      throws IOException {
    Files.writeString(
        folder.resolve("fix-sessions.csv"),
        "member,comp_id,port,certificate,side_of,host,%s\nA,a,9001,%s,base,localhost,%s\n"
            .formatted(titles, OF_A, cells));
    TableFiles table = TableFiles.of(folder, TableFiles.PLAIN);
    assertThatThrownBy(() -> FixSessionTable.read(table, MEMBERS))
        .hasMessageContainingAll("line 2", remedy)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aTableIsStoredWithoutTheOptionalColumnsThatItDoesNotUse() throws IOException {
    assertThat(table("", "").text(TableFiles.FIX_SESSIONS, SCALES).lines().findFirst())
        .contains("member,comp_id,port,certificate,side_of");
  }

  private TableFiles trusting(String host, String ca) throws IOException {
    Files.writeString(
        folder.resolve("fix-sessions.csv"),
        "member,comp_id,port,side_of,host,ca\nA,a,9001,base,%s,%s\n".formatted(host, ca));
    return TableFiles.of(folder, TableFiles.PLAIN);
  }

  @Test
  void theStoredTableHasTheCertificateOfACa() throws IOException {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 1, List.of());
    Files.writeString(
        folder.resolve("fix-sessions.csv"),
        trusting("localhost", "tls/ca.crt").text(TableFiles.FIX_SESSIONS, SCALES));
    Path moved = Files.move(folder.resolve("tls/ca.crt"), folder.resolve("moved.crt"));

    FixSession stored =
        FixSessionTable.read(TableFiles.of(folder, TableFiles.PLAIN), MEMBERS).get(0);
    assertThat(stored.link().authorities().orElseThrow().certificates())
        .isEqualTo(PemFiles.certificates(moved));
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, '', name the PEM file of the CA",
    "localhost, ca.crt, no such file",
    "localhost, x509:AAAA, is damaged",
    "'', public, only for a session with a host"
  })
  void aWrongCaIsRefused(String host, String ca, String remedy) {
    assertThatThrownBy(() -> FixSessionTable.read(trusting(host, ca), MEMBERS))
        .hasMessageContainingAll("line 2, ca", remedy);
  }

  @Test
  void noBankRenewsToAnotherBanksCertificate() {
    assertThatThrownBy(() -> FixSessionTable.read(table("", OF_A), MEMBERS))
        .hasMessageContainingAll("line 3, next_certificate", "A has the same one");
    assertThatThrownBy(() -> FixSessionTable.read(table(OF_B, ""), MEMBERS))
        .hasMessageContainingAll("line 3, certificate", "A has the same one");
  }
}
