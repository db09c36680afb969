package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.authorisation.link.Switch;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.card.CardFile;
import io.tallystick.cards.scheme.card.CardLoading;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends a known card number through every path, including errors, and searches for it in all output
 * and in a heap dump. The test itself only stores the number reversed.
 */
class CardNumbersNowhereTest {
  private static final String NUMBER_BACKWARDS = "9754320981311114";
  private static final int FILES = 6;

  @TempDir Path folder;

  @Test
  void noNumberIsWrittenOrRemembered() throws IOException {
    InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
    Clearer.load(ledger);
    dropFiles();
    FileClearing clearing = new FileClearing(ledger, CardKeys.create(new Random(1)), 2);
    Exchange exchange =
        new Exchange(
            folder.resolve("in"),
            folder.resolve("out"),
            clearing,
            () -> Instant.now().plus(Exchange.ARRIVAL_MAX).plusSeconds(1));
    List<ClearedFile> cleared = new ArrayList<>();
    exchange.clearArrived("A", Instant.MAX, cleared::add);
    assertThat(cleared).hasSize(FILES);
    assertThat(cleared).filteredOn(file -> file.refused().isEmpty()).hasSize(1);
    assertThat(cleared.toString()).doesNotContain(number());
    try (Issuing issuing = new Issuing()) {
      loadAndAuthorise(issuing);
      assertNowhere();
      Path dump = folder.resolve("heap.hprof");
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpHeap(dump.toString(), true);
      assertThat(occurrences(dump, NUMBER_BACKWARDS)).as("the search finds texts").isPositive();
      assertThat(occurrences(dump, number())).isZero();
    }
    // Keeps the searched data reachable, so that it is in the dump.
    exchange.clearArrived("A", Instant.MAX, cleared::add);
    assertThat(cleared).hasSize(FILES);
    assertThat(ledger.size()).isPositive();
  }

  /** The acceptor and its links stay open, and its log and its ledger stay in the heap. */
  private void loadAndAuthorise(Issuing issuing) throws IOException {
    String number = number();
    issuing.play("table BINS 541333,541333,A,,AT/411111,411113,B,,AT");
    Path file = folder.resolve("cards.csv");
    Files.writeString(file, "card,currency,expiry,amount,reference\n" + number + ",EUR,2912,0,\n");
    CardTokens tokens = new CardTokens(Clearer.KEYS, first -> "");
    new CardLoading(issuing.ledger, issuing.log::add)
        .load(CardFile.read(file, ReadOptions.AUTOMATIC, tokens, issuing.log::add), "test");
    Files.delete(file);
    issuing.fund(number, "EUR", 500);
    issuing.play("a 0100 1 -> 00");
    Switch link = issuing.signOn(issuing.ledger);
    List<String> codes = new ArrayList<>();
    for (int element : new int[] {35, 43, 48, 63, 32, 102}) {
      Map<Integer, String> request = Switch.purchase(element, 150);
      request.putAll(Map.of(2, number, element, number));
      Map<Integer, String> response = link.send("0100", request);
      codes.add(response.get(39));
      assertThat(response.toString()).doesNotContain(number);
    }
    assertThat(codes).containsExactly("00", "00", "00", "30", "30", "51");
    issuing.log.addAll(
        Issuing.clear(
            issuing.ledger,
            issuing.file(Samples.sale(1, "150").set(Field.CARD, number).set(Field.RRN, "RRN35"))));
    assertThat(issuing.log).contains("matched");
    Map<Integer, String> last = Switch.purchase(1, 1);
    last.put(2, number);
    link.write(Arrays.copyOf(link.frame("0100", last), 60));
    link.close();
    await().until(() -> issuing.log.contains("closed by the peer"));
  }

  private static String number() {
    return new StringBuilder(NUMBER_BACKWARDS).reverse().toString();
  }

  /**
   * Drops one valid file with invalid records, and files that are refused with the number in
   * unusual places.
   */
  private void dropFiles() throws IOException {
    String number = number();
    RecordDraft sale = Samples.sale(1, "100").set(Field.CARD, number).set(Field.TEXT, number);
    String spaced = number.substring(0, 4) + ' ' + number.substring(4);
    String good =
        Samples.text(
            Samples.file(
                "A",
                1,
                List.of(
                    sale,
                    Samples.sale(2, "100").set(Field.CARD, number).set(Field.NAME, spaced),
                    Samples.sale(3, "100").set(Field.CARD, number).set(Field.MERCHANT, number),
                    Samples.sale(4, "100").set(Field.CARD, number + '0'),
                    Samples.sale(5, "100").set(Field.CARD, number).set(Field.MCC, number),
                    Samples.sale(6, "100").set(Field.CARD, number).set(Field.COUNTRY, number),
                    Samples.sale(7, "100").set(Field.ORIGINAL_ARN, number),
                    Samples.sale(8, "100").set(Field.CARD, number).set(Field.REVERSAL, "R"))));
    drop("good", good);
    drop("member", good.replace("|A|1|", '|' + number + "|1|"));
    drop("created", good.replace(Samples.TAKEN.toString(), number));
    drop("count", good.replace("T|8|", "T|" + number + '|'));
    drop("line", good.replace("P|7541333635500000000002", number + "|7541333635500000000002"));
    drop("totals", good.replace("EUR:8:", "EUR:" + number + ':'));
  }

  private void drop(String name, String file) throws IOException {
    Path in = Files.createDirectories(folder.resolve("in/A"));
    Files.writeString(in.resolve(name), file);
  }

  private void assertNowhere() throws IOException {
    try (Stream<Path> written = Files.walk(folder)) {
      for (Path file : written.toList()) {
        assertThat(file.toString()).doesNotContain(number());
        if (Files.isRegularFile(file)) {
          assertThat(Files.readString(file)).doesNotContain(number());
        }
      }
    }
  }

  /** Occurrences in Latin-1, which is how the heap stores strings of digits. */
  private static long occurrences(Path dump, String text) throws IOException {
    byte[] searched = text.getBytes(StandardCharsets.ISO_8859_1);
    long found = 0;
    int matched = 0;
    byte[] buffer = new byte[1 << 20];
    try (InputStream in = Files.newInputStream(dump)) {
      for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
        for (int at = 0; at < read; at++) {
          // The first digit occurs only once in these numbers, so a mismatch can only start a new
          // match.
          matched =
              buffer[at] == searched[matched] ? matched + 1 : buffer[at] == searched[0] ? 1 : 0;
          if (matched == searched.length) {
            found++;
            matched = 0;
          }
        }
      }
    }
    return found;
  }
}
