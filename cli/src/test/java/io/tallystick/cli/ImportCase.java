package io.tallystick.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Accounts and transfers in files, and a fake server that accepts them. */
abstract class ImportCase {
  static final String ACCOUNTS =
      "account,currency,code\ncash,CZK,300\ncustomer:1,CZK,100\ncustomer:2,CZK,100\n";
  static final String COLUMNS = "id,debit_account,credit_account,amount,currency,code,value_date\n";

  @TempDir Path folder;
  FakeServer server;

  @BeforeEach
  void start() {
    server = FakeServer.start();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  Path rejects() {
    return folder.resolve("rejects.csv");
  }

  CliRun importFiles(String accounts, String transfers, String... more) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "import",
                "--url",
                server.url(),
                "--rejects",
                rejects().toString(),
                "--accounts-file",
                file("accounts.csv", accounts).toString(),
                "--transfers-file",
                file("transfers.csv", transfers).toString()));
    arguments.addAll(List.of(more));
    return CliRun.of(arguments.toArray(String[]::new));
  }

  static String manyTransfers(int count) {
    StringBuilder text = new StringBuilder(COLUMNS);
    for (int i = 1; i <= count; i++) {
      text.append("t-").append(i).append(",cash,customer:1,1.00,CZK,10,1993-01-01\n");
    }
    return text.toString();
  }
}
