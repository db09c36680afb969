package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports and exports of a participant are limited to its own ids and accounts. */
@Tag("ci")
class SignedFilesTest extends SignedCase {
  @Test
  void filesAreImportedIntoTheSendersScopeAndExportedFromIt() throws IOException {
    bankA();
    Path accounts = folder.resolve("accounts.csv");
    Files.writeString(accounts, "account,currency,code\nc:1,EUR,100\nc:2,EUR,100\n");
    Path transfers = folder.resolve("transfers.csv");
    Files.writeString(
        transfers,
        "id,debit_account,credit_account,amount,currency,code,flags,pending_id,value_date\n"
            + "x-1,c:1,c:2,1.25,EUR,1,,,2027-01-15\n"
            + "17,c:1,c:2,2,EUR,1,pending,,\n"
            + "x-3,c:1,c:2,1.50,EUR,1,post_pending_transfer,17,\n");
    String[] command = {
      "import",
      "--accounts-file",
      accounts.toString(),
      "--transfers-file",
      transfers.toString(),
      "--rejects",
      folder.resolve("rejects.csv").toString(),
      "--json"
    };
    JsonNode first = Json.mapper().readTree(done("a", command));
    assertThat(first.path("transfers").path("created").asInt()).as("%s", first).isEqualTo(3);
    JsonNode again = Json.mapper().readTree(done("a", command));
    assertThat(again.path("transfers").path("created").asInt()).as("%s", again).isZero();
    assertThat(again.path("rejects_file").isNull()).isTrue();
    assertThat(done("a", "account", "show", "c:1")).contains("2.75");
    assertThat(done("a", "transfer", "show", "x-3")).contains("1.50");
    Path exported = folder.resolve("exported.csv");
    done("a", "export", "--accounts-file", exported.toString());
    assertThat(Files.readString(exported)).contains("c:1,EUR,100");
  }

  @Test
  void whatAParticipantExportedSettlesNothingTwiceAndIsNewElsewhere() throws IOException {
    bankA();
    Path accounts = folder.resolve("accounts.csv");
    Files.writeString(accounts, "account,currency,code\nc:1,EUR,100\nc:2,EUR,100\n");
    Path transfers = folder.resolve("transfers.csv");
    Files.writeString(
        transfers,
        "id,debit_account,credit_account,amount,currency,code,flags,pending_id,value_date\n"
            + "x-1,c:1,c:2,1.25,EUR,1,,,\n"
            + "17,c:1,c:2,2,EUR,1,pending,,2027-01-15\n"
            + "x-3,c:1,c:2,1.50,EUR,1,post_pending_transfer,17,\n"
            + "x-4,c:1,c:2,3,EUR,1,linked,,\n"
            + "x-5,c:2,c:1,1,EUR,1,,,\n");
    assertThat(imported(accounts, transfers)).isEqualTo(5);
    Path exported = folder.resolve("exported.csv");
    done("a", "export", "--transfers-file", exported.toString());
    assertThat(imported(accounts, exported)).isZero();
    assertThat(done("a", "account", "show", "c:1")).contains("5.75");

    node.close();
    node = start("elsewhere");
    bankA();
    assertThat(imported(accounts, exported)).isEqualTo(5);
    assertThat(imported(accounts, exported)).isZero();
    assertThat(done("a", "account", "show", "c:1")).contains("5.75");
  }

  @Test
  void accountsWithoutNamesMoveToAnotherServerWithTheirTransfers() throws IOException {
    bankA();
    Path accounts = folder.resolve("accounts.csv");
    Files.writeString(accounts, "account,currency,code\n1,EUR,100\n2,EUR,100\nc:3,EUR,100\n");
    Path transfers = folder.resolve("transfers.csv");
    Files.writeString(
        transfers,
        "id,debit_account,credit_account,amount,currency,code,flags,timeout\n"
            + "x-1,1,2,1.25,EUR,1,,\n"
            + "17,2,c:3,2,EUR,1,pending,1\n"
            + "x-3,c:3,1,1.50,EUR,1,,\n");
    assertThat(imported(accounts, transfers)).isEqualTo(3);
    await()
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () ->
                done("a", "account", "show", "2", "--json").contains("\"debits_pending\" : \"0\""));
    Path movedAccounts = folder.resolve("moved-accounts.csv");
    Path moved = folder.resolve("moved.csv");
    done(
        "a",
        "export",
        "--accounts-file",
        movedAccounts.toString(),
        "--transfers-file",
        moved.toString());
    List<String> before = balances(movedAccounts);

    node.close();
    node = start("elsewhere");
    bankA();
    assertThat(imported(movedAccounts, moved)).as("with the void of what expired").isEqualTo(4);
    assertThat(imported(movedAccounts, moved)).isZero();
    done("a", "export", "--accounts-file", accounts.toString());
    assertThat(balances(accounts)).isEqualTo(before).contains("0.00,1.25,0.00,1.50");
  }

  /** The four balances of every account. */
  private static List<String> balances(Path accounts) throws IOException {
    return Files.readAllLines(accounts).stream()
        .skip(1)
        .map(line -> String.join(",", List.of(line.split(",")).subList(4, 8)))
        .sorted()
        .toList();
  }

  /** Imports both files and returns the number of created transfers; none may be rejected. */
  private int imported(Path accounts, Path transfers) throws IOException {
    String out =
        done(
            "a",
            "import",
            "--accounts-file",
            accounts.toString(),
            "--transfers-file",
            transfers.toString(),
            "--rejects",
            folder.resolve("rejects.csv").toString(),
            "--json");
    return Json.mapper().readTree(out).path("transfers").path("created").asInt();
  }
}
