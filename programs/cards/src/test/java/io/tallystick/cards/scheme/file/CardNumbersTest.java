package io.tallystick.cards.scheme.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.iso8583.Luhn;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cards in the ranges 411111, 378282, 520000 to 529999 and 541333 are masked in free text. */
class CardNumbersTest {
  @ParameterizedTest(name = "{0} → {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          41111111111111112712             | 411111******11112712
          4111111111111111=2712            | 411111******1111=2712
          000004111111111111111            | 00000411111******1111
          4111.1111.1111.1111              | 4111.11**.****.1111
          4111_1111 / 1111, 11112712       | 4111_11** / ****, 11112712
          4111*1111*1111*1111              | 4111*11********1111
          ü 3782.822463.10005 ü            | ü 3782.82****.*0005 ü
          ４１１１１１１１１１１１１１１１ | ４１１１１１******１１１１
          6011000990139424                 | 601100******9424
          60110009901394242712             | 60110009901394242712
          4111111111111112                 | 4111111111111112
          41111111 x 11111111              | 41111111 x 11111111
          sale 75413336360000000000062     | sale 75413336360000000000062
          """)
  void whatIsMasked(String sent, String shown) {
    assertThat(CardNumbers.maskAll(sent, Samples.BINS)).isEqualTo(shown);
    assertThat(field(Field.TEXT, sent)).isEqualTo(shown);
  }

  @Test
  void namesAndCitiesAreMaskedButIdentifiersAreNot() {
    String shortCard = withCheckDigit("41111100000");
    assertThat(field(Field.NAME, "Ü " + Samples.CARD + "2712")).isEqualTo("Ü 411111******11112712");
    assertThat(field(Field.CITY, shortCard)).startsWith("411111**");
    assertThat(field(Field.RRN, shortCard)).isEqualTo(shortCard);
    assertThat(field(Field.NETWORK_ID, Samples.CARD_15)).isEqualTo(Samples.CARD_15);
  }

  @Test
  void arnsStayReadable() {
    for (int number = 0; number < 200; number++) {
      String text = "refund of " + Arn.of("541333", Samples.DAY, number * 7_919L) + " 12/27";
      assertThat(CardNumbers.maskIssued(text, Samples.BINS)).isEqualTo(text);
    }
  }

  @Test
  void aRefusalDoesNotQuoteACardNumber() {
    String file = Samples.text(Samples.file("A", 1, List.of(Samples.sale(1, "5"))));
    byte[] wrong =
        file.replace("T|1|", "T|" + Samples.CARD + "123|").getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> Samples.firstPass(Samples.stream(wrong)))
        .hasMessageContaining("the trailer says 411111******");
  }

  @Test
  void noPlantedCardKeepsItsMiddleAndMaskingAgainChangesNothing() {
    Random random = new Random(66);
    for (int round = 0; round < 2_000; round++) {
      String card = withCheckDigit("52" + digits(random, 9 + random.nextInt(8)));
      StringBuilder text = new StringBuilder(digits(random, random.nextInt(6)));
      int[] places = new int[card.length()];
      for (int at = 0; at < card.length(); at++) {
        text.append(random.nextInt(5) == 0 ? List.of(".", " ", " - ", "·").get(at % 4) : "");
        places[at] = text.length();
        text.append(card.charAt(at));
      }
      String sent = text.append(digits(random, random.nextInt(8))).toString();

      String shown = field(Field.TEXT, sent);

      for (int at = 6; at < card.length() - 4; at++) {
        assertThat(shown.charAt(places[at])).as(sent).isEqualTo('*');
      }
      assertThat(CardNumbers.maskIssued(shown, Samples.BINS)).isEqualTo(shown);
    }
  }

  private static String digits(Random random, int count) {
    StringBuilder digits = new StringBuilder();
    random.ints(count, 0, 10).forEach(digits::append);
    return digits.toString();
  }

  private static String withCheckDigit(String digits) {
    return digits + Luhn.checkDigit(digits.getBytes(StandardCharsets.US_ASCII), 0, digits.length());
  }

  private static String field(Field field, String text) {
    byte[] file = Samples.file("A", 1, List.of(Samples.sale(1, "5").set(field, text)));
    return ((Presentment) Samples.judged(file).get(0)).fields().field(field);
  }
}
