package io.tallystick.gatling.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.gatling.ledger.Ledgers;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.IdSequence;
import io.tallystick.gatling.transfer.Transfer;
import io.tallystick.protocol.Id;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows of a file become transfers with new ids, whatever the file's format. */
final class FileRowsTest {
  private static final String HEADER = "debit_account,credit_account,amount,currency,code";

  private static final Charset UTF_8 = StandardCharsets.UTF_8;

  @TempDir Path folder;

  private FileRows open(String text, Charset encoding, int rows) throws Exception {
    Path file = Files.write(folder.resolve("feed.csv"), text.getBytes(encoding));
    return FileRows.open(
        file,
        new IdSequence(),
        rows,
        true,
        new Ledgers(() -> Map.of("POINTS", new Ledgers.Ledger(30_001, 0))));
  }

  @Test
  void theFileBeginsAgainAtItsEndWithNewIds() throws Exception {
    FileRows file =
        open(HEADER + ",value_date\na,b,12.50,EUR,10,2026-01-05\nc,b,7,JPY,11,\n", UTF_8, 5);
    assertThat(file.accounts()).containsOnlyKeys("EUR", "JPY");
    List<Transfer> transfers = file.get();
    assertThat(transfers).extracting(Transfer::amount).containsExactly(1250L, 7L, 1250L, 7L, 1250L);
    assertThat(transfers).extracting(Transfer::ledger).startsWith(978, 392);
    assertThat(transfers.get(0).details().orElseThrow())
        .returns(Id.parse("a", Id.OPERATOR), details -> details.debit())
        .returns(20_260_105, details -> details.userData32());
    Set<String> ids =
        transfers.stream().map(transfer -> transfer.id().text()).collect(Collectors.toSet());
    assertThat(ids).hasSize(5);
  }

  @Test
  void aFileOfAnotherCountryIsTheSame() throws Exception {
    String text = "Debit Account;Credit Account;Amount;Currency;Code\r\na;b;1.700,05;EUR;10\r\n";
    FileRows file = open(text, StandardCharsets.UTF_16, 1);
    assertThat(file.get()).extracting(Transfer::amount).containsExactly(170_005L);
  }

  private static List<Long> amounts(FileRows file) {
    return file.get().stream().map(Transfer::amount).toList();
  }

  @Test
  void aChainIsNeverCutApart() throws Exception {
    String rows =
        "a,b,1,JPY,1,linked\nb,a,2,JPY,1,linked\na,b,3,JPY,1,\na,b,4,JPY,1,\na,b,5,JPY,1,\n";
    FileRows single = open(HEADER + ",flags\n" + rows, UTF_8, 1);
    assertThat(List.of(amounts(single), amounts(single), amounts(single), amounts(single)))
        .containsExactly(List.of(1L, 2L, 3L), List.of(4L), List.of(5L), List.of(1L, 2L, 3L));
    FileRows several = open(HEADER + ",flags\n" + rows, UTF_8, 7);
    assertThat(amounts(several)).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void aHoldTravelsWithItsPostOrVoidUnderNewIds() throws Exception {
    FileRows file =
        open(
            HEADER
                + """
        ,id,pending_id,flags
        a,b,10,JPY,1,h1,,pending
        a,b,20,JPY,1,h2,,pending
        a,b,30,JPY,1,never,,pending
        ,,7,JPY,,p1,h1,post_pending_transfer
        ,,,,,v2,h2,void_pending_transfer
        """,
            UTF_8,
            1);
    assertThat(file.accounts().get("JPY")).containsExactly("a", "b");
    for (int pass = 0; pass < 2; pass++) {
      assertThat(amounts(file)).containsExactly(30L);
      List<Transfer> posted = file.get();
      assertThat(posted).extracting(Transfer::amount).containsExactly(10L, 7L);
      assertThat(posted.get(1).pendingId()).isEqualTo(posted.get(0).id());
      List<Transfer> voided = file.get();
      assertThat(voided).extracting(Transfer::amount).containsExactly(20L, 0L);
      assertThat(voided.get(1).pendingId()).isEqualTo(voided.get(0).id());
    }
  }

  @Test
  void aDeclaredLedgerHasTheServersNumberAndScaleAndEveryFlagIsSent() throws Exception {
    List<Transfer> rows =
        open(HEADER + ",flags\na,b,25,POINTS,1,balancing_debit\n", UTF_8, 1).get();
    assertThat(new String(BodyFormat.JSON.encode(rows), UTF_8))
        .contains("\"ledger\":30001", "\"amount\":\"25\"", "[\"balancing_debit\"]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "colour | a,b,1,EUR,1,red | unknown columns: colour",
        "flags | a,b,1,EUR,1,post_pending_transfer | line 2: a post or void needs",
        "flags | a,b,1,EUR,1,linked | the last row is linked",
        "pending_id | a,b,1,EUR,1,h | line 2: pending_id requires the flag",
        "timeout | a,b,1.5,POINTS,1,0 | line 2",
        "timeout | a,b,1.005,EUR,1,0 | line 2",
        "timeout | a,b,1,XYZ,1,0 | XYZ is no currency",
        "timeout | a,b,,EUR,1,0 | line 2",
      })
  void whatCannotBeSentIsRefusedBeforeTheStart(String column, String row, String told) {
    assertThatThrownBy(() -> open(HEADER + "," + column + "\n" + row + "\n", UTF_8, 1).accounts())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("-Dfeed=")
        .hasMessageContaining(told);
  }
}
