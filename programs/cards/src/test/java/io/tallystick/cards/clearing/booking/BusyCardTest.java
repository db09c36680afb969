package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.scheme.file.RecordDraft;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work for the sales of one card grows with their number, not with its square. */
class BusyCardTest {
  private static final int SALES = 100;

  /** Up to three submissions accept the file, charge its fee and finish it. */
  @ParameterizedTest(name = "{0}, {1} records apart")
  @CsvSource(
      textBlock =
          """
          # shape,            gap, submissions, rows read a sale, card
          BY_NETWORK_ID,      0,   4,           0,                8900 0 0
          BY_CODE,            0,   4,           3,                8900 0 0
          WITH_MORE,          0,   4,           3,                8900 100 0
          PARTS_OF_ONE_ORDER, 0,   103,         5,                8900 8900 0
          BY_CODE,            100, 16,          5,                8900 0 0
          WITH_MORE,          100, 16,          5,                8900 100 0
          """)
  void requestsAndReadsAreLinear(
      BusyCard.Shape shape, int gap, int submissionsMax, int rowsMax, String card)
      throws IOException {
    try (Issuing issuing = new Issuing()) {
      BusyCard busy = new BusyCard(issuing, shape, SALES, gap);

      assertThat(busy.clear()).hasSize(SALES).containsOnly("matched");

      assertThat(issuing.card()).isEqualTo(card);
      assertThat(busy.historyRows).isLessThanOrEqualTo(rowsMax * SALES);
      assertThat(busy.submissions).isLessThanOrEqualTo(submissionsMax);
    }
  }

  @Test
  void aFileInReverseOrderReadsTheHistoryAtMostTwice() throws IOException {
    try (Issuing issuing = new Issuing()) {
      BusyCard busy = new BusyCard(issuing, BusyCard.Shape.WITH_MORE, SALES, 100);
      busy.reverseOrder();

      assertThat(busy.clear()).hasSize(SALES).containsOnly("matched");

      assertThat(issuing.card()).isEqualTo("8900 100 0");
      assertThat(busy.historyRows).isLessThanOrEqualTo(7 * SALES);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void salesThatShareARequestClearAsIfEachHadItsOwnFile(int seed) throws IOException {
    assertThat(clearRandomSales(seed, 40)).isEqualTo(clearRandomSales(seed, 1));
  }

  /** The marks, and then the card. RRNs are ambiguous, some holds have expired, and debt arises. */
  private static List<String> clearRandomSales(int seed, int perFile) throws IOException {
    Random random = new Random(seed);
    List<String> results = new ArrayList<>();
    try (Issuing issuing = new Issuing()) {
      for (int hold = 0; hold < 16; hold++) {
        issuing.play("h%d 0100 600 37=R%d -> 00; pass PT13H".formatted(hold, random.nextInt(8)));
      }
      List<RecordDraft> records = new ArrayList<>();
      for (int sale = 1; sale <= 40; sale++) {
        String field = List.of("id", "code", "rrn").get(random.nextInt(3));
        String line =
            "present %d %d %s=h%d"
                .formatted(sale, 1 + random.nextInt(400), field, random.nextInt(16));
        records.add(issuing.record(random.nextBoolean() ? line + " more" : line));
        if (records.size() == perFile) {
          results.addAll(
              Issuing.clear(issuing.ledger, issuing.file(records.toArray(RecordDraft[]::new))));
          records.clear();
        }
      }
      results.add(issuing.card());
    }
    return results;
  }
}
