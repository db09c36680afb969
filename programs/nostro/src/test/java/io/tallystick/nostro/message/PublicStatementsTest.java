package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Statements of real banks, as others publish them. None is refused for its form. */
final class PublicStatementsTest {
  private static final Path FOLDER = Path.of("../../../shared/data/banks/mt940");

  /** Their publishers left the amounts alone. */
  private static final Set<String> SOUND =
      Set.of(
          "betterplace-sepa_mt9401.sta",
          "citi-mt940.txt",
          "cmxl-mt940.sta",
          "lbbw.txt",
          "sns.txt",
          "sparkasse.txt",
          "sparkasse_interim_balance.txt",
          "volksbankenraiffeisenbanken.txt",
          "Abn-issue48",
          "Abn-sample",
          "Asn-sample",
          "Bunq-sample",
          "Kbs-sample",
          "Kbs-sample2",
          "Knab-sample2",
          "Kontist-sample",
          "Penta-sample",
          "Spk-sample",
          "Triodos-sample",
          "Zetb-sample",
          "test.mta",
          "ASNB-0708271685_09022020_164516.940.txt",
          "betterplace-with_binary_character.sta",
          "jejik-generic.sta",
          "jejik-rabobank-iban.sta",
          "jejik-sns.sta",
          "mBank-mt940.sta",
          "sberbank-171011_01234945.sta",
          "self-provided-february_30.sta",
          "self-provided-long_statement_number.sta",
          "self-provided-transaction_details_wrapped.sta",
          "self-provided-wrapped_timestamp.sta");

  /** Ends after the first field of its second message. */
  private static final String CUT_OFF = "Rabo-sample2";

  @Test
  void everyLineIsReadAndSoundStatementsAddUp() throws IOException {
    assumeTrue(Files.isDirectory(FOLDER), "needs the samples in ../shared/data/banks");
    List<Path> files;
    try (Stream<Path> found = Files.walk(FOLDER)) {
      files = found.filter(Files::isRegularFile).filter(file -> !file.endsWith(CUT_OFF)).toList();
    }
    List<String> even = new ArrayList<>();
    for (Path file : files) {
      Taken taken = Taken.from(file);
      long lines =
          Files.readString(file, StandardCharsets.ISO_8859_1)
              .lines()
              .filter(line -> line.startsWith(":61:"))
              .count();
      assertThat(taken.entries).as(file.toString()).hasSize((int) lines);
      if (addsUp(taken)) {
        even.add(file.getFileName().toString());
      }
    }
    assertThat(even).containsAll(SOUND);
  }

  private static boolean addsUp(Taken taken) {
    long sum = 0;
    for (Object part : taken.all) {
      if (part instanceof BankEntry entry) {
        sum += entry.side().signed(entry.amount());
      } else if (part instanceof StatementBalances balances) {
        long closing = balances.opening().orElseThrow().amount() + sum;
        if (balances.closing().filter(stated -> stated.amount() == closing).isEmpty()) {
          return false;
        }
        sum = 0;
      }
    }
    return true;
  }
}
