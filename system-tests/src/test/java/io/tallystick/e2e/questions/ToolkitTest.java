package io.tallystick.e2e.questions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.system.TestNode;
import io.tallystick.toolkit.Toolkit;
import io.tallystick.toolkit.bulk.ExportOptions;
import io.tallystick.toolkit.bulk.ImportJob;
import io.tallystick.toolkit.bulk.ImportOptions;
import io.tallystick.toolkit.register.Register;
import io.tallystick.toolkit.register.RegisterFile;
import io.tallystick.toolkit.split.Share;
import io.tallystick.toolkit.trace.Trace;
import io.tallystick.toolkit.trace.TraceQuery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The toolkit as a Java program calls it, without the checks of the command line before it. */
@Tag("ci")
final class ToolkitTest {
  @TempDir static Path folder;

  private static TestNode node;
  private static LedgerClient ledger;
  private static Toolkit toolkit;
  private static ImportOptions files;
  private static ImportJob.Summary imported;

  @BeforeAll
  static void importFiles() throws Exception {
    node = TestNode.in(folder.resolve("data")).embed();
    node.create(
        "/v1/ledgers", "{\"id\":9001,\"code\":\"ACME\",\"scale\":0,\"issue_account\":\"issue\"}");
    node.create(
        "/v1/accounts",
        """
        [{"id":"issue","ledger":"ACME","code":1,"flags":["history"]},
         {"id":"a","ledger":"ACME","code":1,"flags":["debits_must_not_exceed_credits","history"]},
         {"id":"b","ledger":"ACME","code":1,"flags":["debits_must_not_exceed_credits","history"]}]""");
    ledger = node.ledger();
    toolkit = Toolkit.on(ledger);
    Path transfers =
        Files.writeString(
            folder.resolve("transfers.csv"),
            """
            id,debit_account,credit_account,amount,currency,code
            t-1,issue,a,100,ACME,1
            t-2,a,b,40,ACME,1
            t-3,b,a,500,ACME,1
            """);
    files = ImportOptions.rejectingTo(folder.resolve("rejects.csv")).transfers(transfers);
    imported = toolkit.importFiles(files);
  }

  @AfterAll
  static void stop() {
    ledger.close();
    node.close();
  }

  @Test
  void importCountsRowsAndSettlesNothingTwice() throws Exception {
    assertThat(imported.transfers().created()).isEqualTo(2);
    assertThat(imported.rejectsFile().orElseThrow()).content().contains("t-3");
    assertThat(toolkit.importFiles(files).transfers().existing()).isEqualTo(2);
  }

  @Test
  void exportWritesBothFiles() throws Exception {
    Path transfers = folder.resolve("exported.csv");
    ExportOptions both = ExportOptions.of(folder.resolve("accounts.csv"), transfers);
    assertThat(toolkit.exportFiles(both).accounts()).isEqualTo(3);
    assertThat(transfers).content().contains("t-1,", "t-2,");
  }

  @Test
  void noJobOverwritesItsOwnFiles() {
    Path input = files.transfers().orElseThrow();
    Path partial = folder.resolve("transfers.csv.partial");
    assertRefused(
        "files_overlap",
        () -> toolkit.importFiles(ImportOptions.rejectingTo(input).transfers(input)));
    assertRefused("files_overlap", () -> toolkit.exportFiles(ExportOptions.of(input, input)));
    assertRefused("files_overlap", () -> toolkit.exportFiles(ExportOptions.of(partial, input)));
    assertThat(input).content().contains("t-3,b,a,500");
  }

  @Test
  void traceFollowsTheMoney() {
    assertThat(toolkit.trace(TraceQuery.of("t-1")).trace().holdings())
        .extracting(Trace.Holding::account, Trace.Holding::amount)
        .containsExactlyInAnyOrder(tuple("a", 60L), tuple("b", 40L));
    assertRefused("until_too_early", () -> toolkit.trace(TraceQuery.of("t-1").until(1)));
  }

  @Test
  void registerListsTheHolders() throws Exception {
    Register register = toolkit.register("ACME");
    Path file = folder.resolve("register.csv");
    RegisterFile.write(register, file, /* spreadsheet= */ false);
    assertThat(register.supply()).isEqualTo(100);
    assertThat(file).content().contains("(operator),a,60,0", "(operator),b,40,0");
  }

  @Test
  void splitRefusesAmountsAndWeightsBelowZero() {
    List<Share> shares = List.of(Share.of("b", 1));
    assertRefused("share_malformed", () -> toolkit.planSplit("s", "a", "ACME", 1, -5, shares));
    assertRefused("share_malformed", () -> Share.of("b", -1));
  }

  private static void assertRefused(String code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
