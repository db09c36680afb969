package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member exports what it may read, and imports it again. */
@Tag("ci")
class MemberExportTest extends SignedCase {
  private static final String COLUMNS =
      "id,debit_account,credit_account,amount,currency,code,flags,note\n";
  private static final int FLAGS = 7;

  @Test
  void aChainEndsWhereTheMemberCannotReadItsNextTransfer() throws IOException {
    bankA();
    accounts("a");
    accounts("operator");
    String own = ",@bank-a/c:1,@bank-a/c:2,1,EUR,1,";
    imported("operator", file("1" + own + "linked,", "2" + own + "linked,", "3,c:1,c:2,1,EUR,1,,"));
    imported("a", file("x-1,c:1,c:2,1,EUR,1,linked,first", "x-2,c:1,c:2,1,EUR,1,,second"));
    imported("operator", file("4,c:1,c:2,1,EUR,1,linked,", "5" + own + ","));
    imported("operator", file("6" + own + "linked,", "7,c:1,c:2,1,EUR,1,,"));
    done("operator", "account", "block", "@bank-a/c:2", "--reason", "court order");
    Path exported = exported();

    assertThat(rows(exported).stream().map(row -> row.split(",")[FLAGS].contains("linked")))
        .containsExactly(true, false, true, false, false, false, false);
    List<String> before = rows(exported);
    assertThat(imported("a", exported).out()).containsPattern("transfers +7 +0 +7 +0");
    assertThat(rows(exported())).isEqualTo(before);
  }

  @Test
  void namesAndNotesArriveElsewhereAndNothingIsBookedAgainUnderItsName() throws IOException {
    bankA();
    accounts("a");
    imported("a", file("x-1,c:1,c:2,1,EUR,1,,=1+1", "x-2,c:1,c:2,1,EUR,1,,''=A1&B1"));
    Path exported = exported();
    List<String> rows = rows(exported);
    assertThat(rows.get(0)).contains(",'=1+1,x-1,");
    assertThat(rows.get(1)).contains(",''=A1&B1,x-2,");

    node.close();
    node = start("elsewhere");
    bankA();
    accounts("a");
    String header = Files.readAllLines(exported).get(0);
    String nameless = header + "\n" + rows.get(0).replace(",x-1,", ",,") + "\n";
    imported("a", Files.writeString(folder.resolve("nameless.csv"), nameless));
    Ran ran = imported("a", exported);

    assertThat(ran.out()).containsPattern("transfers +2 +1 +1 +0");
    assertThat(ran.err()).doesNotContain("names ignored");
    assertThat(done("a", "transfer", "show", "x-2", "--json")).contains("\"'=A1&B1\"");
  }

  @Test
  void ignoredNamesAreReportedWithTheirRemedy() throws IOException {
    bankA();
    accounts("operator");
    imported("operator", file("x-1,c:1,c:2,1,EUR,1,,"));
    Path exported = folder.resolve("exported.csv");
    done("operator", "export", "--transfers-file", exported.toString());

    assertThat(imported("operator", exported).err()).contains("names ignored", "add --participant");
  }

  private void accounts(String key) {
    for (String name : List.of("c:1", "c:2")) {
      done(key, "account", "create", name, "--ledger", "EUR", "--code", "1");
    }
  }

  private Path file(String... rows) throws IOException {
    return Files.writeString(folder.resolve("in.csv"), COLUMNS + String.join("\n", rows) + "\n");
  }

  private Ran imported(String key, Path file) throws IOException {
    Path rejects = folder.resolve("rejects.csv");
    Ran ran = by(key, "import", "--transfers-file", "" + file, "--rejects", "" + rejects);
    assertThat(ran.exitCode())
        .as(ran.err() + (Files.exists(rejects) ? Files.readString(rejects) : ""))
        .isZero();
    return ran;
  }

  private Path exported() {
    Path file = folder.resolve("exported.csv");
    done("a", "export", "--transfers-file", file.toString());
    return file;
  }

  private static List<String> rows(Path file) throws IOException {
    return Files.readAllLines(file).stream().skip(1).toList();
  }
}
