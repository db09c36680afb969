package io.tallystick.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a file that is larger than the heap, in a separate process. */
@Tag("ci")
final class FlatMemoryTest {
  private static final int ROWS = 600_000;
  private static final int HEAP_MB = 24;

  @TempDir Path folder;

  @Test
  void aFileLargerThanTheHeapIsRead() throws IOException, InterruptedException {
    Path file = folder.resolve("large.csv");
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      out.write("id,debit_account,credit_account,amount,currency,code,value_date\n");
      for (int i = 0; i < ROWS; i++) {
        out.write("payment-" + i + ",alice,bob," + i + ".50,EUR,1,2026-04-06\n");
      }
    }
    assertThat(Files.size(file)).isGreaterThan(HEAP_MB << 20);
    Path answer = folder.resolve("answer");
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx" + HEAP_MB + "m",
                "-cp",
                System.getProperty("java.class.path"),
                CountRows.class.getName(),
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(answer.toFile())
            .start();
    assertThat(process.waitFor()).isZero();
    assertThat(Files.readString(answer, StandardCharsets.UTF_8).strip()).isEqualTo("" + ROWS);
  }

  static final class CountRows {
    private CountRows() {}

    public static void main(String[] arguments) throws IOException {
      long rows = 0;
      try (TableReader table =
          TableReader.open(Path.of(arguments[0]), Payments.COLUMNS, ReadOptions.AUTOMATIC)) {
        for (Row row = table.next(); row != null; row = table.next()) {
          rows += row.amount("amount").signum();
        }
      }
      System.out.println(rows);
    }
  }
}
