package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.tallystick.cards.app.mailbox.AuthorisationFiles;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.settlement.closing.WindowClosing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One sale has one hold, by the same rules on a kept and on a routed card. */
class OneHoldTest {
  /**
   * {@code a} is an approved request, {@code i} its increment, {@code c} an advice, and {@code r} a
   * reversal. {@code CODE} is the code of the first approval, and {@code BLANK} a blank DE38. The
   * result is the amount on hold.
   */
  private static final String RULES =
      """
      a hotel completes by the code: a 200 18=7011; c 180 18=7011 CODE -> 180
      so does a shop, with another RRN and terminal: a 200; c 230 CODE 41=T-2 -> 230
      a second completion replaces the first: a 200; c 180 CODE; c 150 CODE -> 150
      another merchant has a sale of its own: a 200; c 180 CODE 42=M-10 -> 380
      so has another code, even with the RRN: a 200 25=06; c 180 38=OTHER 37=RRN1 25=06 -> 380
      the total includes the increments: a 200; i 50; c 240 CODE -> 240
      the advice of an increment changes nothing: a 200; i 50; c 50 CODE 37=RRN2 -> 250
      also after the completion: a 200; i 50; c 240 CODE; c 50 CODE 37=RRN2 -> 240
      a total with the request's references may equal an increment: a 200; i 50; c 50 CODE 37=RRN1 -> 50
      also without a code: a 200 25=06; i 50; c 50 BLANK 37=RRN1 25=06 -> 50
      an advice completes no other advice: c 30 38=Y1; c 40 38=Y1 -> 70
      a reversed request backs nothing: a 200; r 200; c 180 CODE -> 180
      without a code, two pre-authorisations: a 200 25=06; c 180 BLANK 37=RRN1 25=06 -> 180
      not if only the request is one: a 200 25=06; c 180 BLANK 37=RRN1 -> 380
      not if only the advice is one: a 200; c 180 BLANK 37=RRN1 25=06 -> 380
      not with another RRN: a 200 25=06; c 180 BLANK 25=06 -> 380
      not at another terminal: a 200 25=06; c 180 BLANK 37=RRN1 25=06 41=T-2 -> 380
      not if two fit: a 200 25=06; a 100 25=06 37=RRN1; c 180 BLANK 37=RRN1 25=06 -> 480
      """;

  private static final String SHORT_CARD_OF_C = "2=411111995555552";

  static Stream<Arguments> rules() {
    return RULES.lines().map(line -> Arguments.of((Object[]) line.split(": | -> ", -1)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void onAKeptCard(String rule, String messages, String held) throws IOException {
    try (Issuing scheme = new Issuing()) {
      int number = 0;
      for (String message : messages.split("; ", -1)) {
        String rest = message.substring(2).replace("CODE", "code=m1").replace("BLANK", "38=\t");
        String line =
            switch (message.charAt(0)) {
              case 'a' -> "0100 " + rest;
              case 'i' -> "0100 " + rest + " raises=m1";
              case 'r' -> "0400 " + rest + " of=m1";
              default -> "0120 " + rest;
            };
        scheme.play("m" + ++number + ' ' + line + " -> 00");
      }
      assertThat(scheme.card()).as(rule).isEqualTo("9000 " + held + " 0");
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void onARoutedCard(String rule, String messages, String held) {
    RoutingScript script = new RoutingScript();
    int number = 0;
    for (String message : messages.split("; ", -1)) {
      String rest = message.substring(2).replace("CODE", "38=ISS1").replace("BLANK", "-38");
      String name = "m" + ++number;
      boolean repeatsIncrement = rest.startsWith("50 ") && rest.endsWith("37=RRN2");
      script.play(
          switch (message.charAt(0)) {
            case 'a' -> "approved " + name + ' ' + rest;
            case 'i' -> "approved " + name + ' ' + rest + " id=m1";
            case 'r' -> name + " 0400 " + rest + " of=m1 -> 00; issuer 0420 -> 00";
            default ->
                name + " 0120 " + rest + " -> 00" + (repeatsIncrement ? "" : "; issuer 0120 -> 00");
          });
    }
    assertThatCode(() -> script.play("reserved " + held)).as(rule).doesNotThrowAnyException();
  }

  @Test
  void aRoutedPreAuthorisationMayBeMarkedInElement3() {
    new RoutingScript()
        .play(
            "approved a 200 3=030000; c 0120 180 -38 3=030000 37=RRN1 -> 00; issuer 0120 id=1; reserved 180");
  }

  @Test
  void theCodeDecidesIfAnIncrementKeepsTheRrn() {
    new RoutingScript()
        .play(
            """
            approved a 200; approved i 50 id=a 37=RRN1; c 0120 50 38=ISS2 37=RRN1 -> 00; reserved 250; owed 0
            d 0120 50 38=ISS1 37=RRN1 -> 00; issuer 0120 id=1; reserved 50
            """);
  }

  @Test
  void anAdviceThatFitsTheIncrementAsWellAsTheRequestLeavesTheHold() throws IOException {
    try (Issuing scheme = new Issuing()) {
      scheme.play(
          "a 0100 200 -> 00; i 0100 50 raises=a 37=RRN1 -> 00; c 0120 50 code=a 37=RRN1 -> 00");
      assertThat(scheme.card()).isEqualTo("9000 250 0");
    }
  }

  @Test
  void theRrnDecidesIfAnIssuerRepeatsItsCode() {
    new RoutingScript()
        .play(
            """
            approved a 200; b 0100 100; issuer 0100 -> 00 38=ISS1; b gets 00
            c 0120 70 38=ISS1 37=RRN2 -> 00; issuer 0120 id=2; reserved 270
            """);
  }

  @Test
  void theAdviceOfAPresentedRoutedSaleHoldsNothing() {
    RoutingScript script = new RoutingScript();
    script.play("d 0100 40 37=DECLINED; issuer 0100 -> 91; d gets 91");
    List<RecordDraft> sales =
        List.of(
            Samples.sale(1, "40").set(Field.RRN, "PAID").set(Field.AUTHORISATION, "STANDI"),
            Samples.sale(2, "40").set(Field.AUTHORISATION, "OFF002"),
            Samples.sale(3, "40").set(Field.RRN, "DECLINED"));
    assertThat(Issuing.clear(script.ledger, Samples.file("A", 1, sales)))
        .containsExactly("unmatched", "unmatched", "declined");
    script.play(
        """
        a 0120 40 37=PAID -> 00; a 0121 40 37=PAID @2 -> 00; b 0120 40 38=OFF002 -> 00
        d 0120 40 37=DECLINED -> 00; reserved 0; owed 0
        e 0120 7 -> 00; issuer 0120 -> 00; reserved 7
        f 0120 5 37=PAID 2=4111110000000005 -> 00; issuer 0120 -> 00; reserved 12
        pass P8D; g 0120 3 37=PAID -> 00; issuer 0120 -> 00
        """);
  }

  @Test
  void aShortNumberInALongRangeReachesNoIssuerButItsOpenAuthorisationContinues() {
    RoutingScript script = new RoutingScript();
    script.play(
        """
        approved a 500 CARD
        table BINS 541333,541333,A,,AT/411111,411111,B,,AT,yes/41111199,41111199,C,,DE,yes
        """
            .replace("CARD", SHORT_CARD_OF_C));
    int rows = script.ledger.size();
    script.play("b 0100 1 CARD -> 14".replace("CARD", SHORT_CARD_OF_C));
    assertThat(script.ledger.size()).isEqualTo(rows);
    script.play(
        """
        d 0120 400 CARD 38=ISS1 -> 00; issuer 0120 id=1 -> 00; reserved 400
        r 0400 400 CARD of=a -> 00; issuer 0420 -> 00; reserved 0
        approved e 5 2=411111215555556
        """
            .replace("CARD", SHORT_CARD_OF_C));
  }

  @Test
  void theAdviceOfAShortNumberHasOneRowInItsAcquirersLogWithoutItsToken(@TempDir Path out)
      throws IOException {
    RoutingScript script = new RoutingScript();
    script.play(
        """
        table BINS 541333,541333,A,,AT/411111,411111,B,,AT,yes/41111199,41111199,C,,DE,yes
        c 0120 77 CARD -> 00; c 0121 77 CARD @2 -> 00; reserved 0; owed 0
        """
            .replace("CARD", SHORT_CARD_OF_C));
    int window = new WindowClosing(script.ledger).close("anna");
    new AuthorisationFiles(script.ledger, out, false).write(window, any -> true);

    assertThat(Files.readAllLines(out.resolve("A/A-window-1.authorisations.csv")))
        .hasSize(2)
        .last(InstanceOfAssertFactories.STRING)
        .contains(",77,", ",RRN1,")
        .endsWith(",advice")
        .doesNotContain("tok:");
    for (String issuer : List.of("B/B", "C/C")) {
      assertThat(Files.readAllLines(out.resolve(issuer + "-window-1.authorisations.csv")))
          .hasSize(1);
    }
  }
}
