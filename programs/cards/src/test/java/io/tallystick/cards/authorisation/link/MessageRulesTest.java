package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import java.io.IOException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The response and hold of each message, over a socket with an independent client. */
class MessageRulesTest {
  private static final String RULES =
      """
      a hold, and a repeat: a 0100 8000 -> 00 4=000000008000 11=000001; a 0101 8000 -> 00; card 9000 8000 0
      the key has one amount: a 0100 100 -> 00; a 0100 101 -> 94; a 0100 100 3=200000 -> 94; card 9000 100 0
      each part of the key counts: a 0100 1 -> 00; b 0100 1 11=1 -> 00; c 0100 1 11=1 37=RRN1 41=T-2 -> 00; d 0100 1 11=1 37=RRN1 13=1220 -> 00; card 9000 4 0
      a decline for funds stays: a 0100 9001 -> 51; fund 1; a 0101 9001 -> 51; a 0100 5 -> 94; b 0100 9001 -> 00
      a decline by status stays: block frozen; a 0100 1 -> 62; block active; a 0101 1 -> 62; b 0100 1 -> 00
      an approval stays: a 0100 1 -> 00; block lost; a 0101 1 -> 00; b 0100 1 -> 41; block stolen; c 0100 1 -> 43
      cards and BINs: a 0100 1 2=4111111111111129 -> 14; b 0100 1 2=4111111111111112 -> 14; c 0100 1 2=4000000000000002 -> 15
      expiry: a 0100 1 14=2911 -> 54; pass P1106D; b 0100 1 -> 00; pass P1D; c 0100 1 -> 54
      currencies: a 0100 1 49=840 -> 57; b 0100 1 49=001 -> 57; card 9000 0 0
      acquirers: a 0100 1 32=999999 -> 58; b 0100 1 32=411111 -> 58; c 0100 1 32=12345 -> 58; d 0100 1 32=41111199 -> 00
      the expiry of track 2: a 0100 1 14= 35=4111111111111111D2912201 -> 00; b 0100 1 14= 35=4111111111111111D2911201 -> 54; c 0100 1 35=4111111111111111D2911201 -> 00
      a track without this card's expiry: a 0100 1 14= 35=4111111111111129D2912201 -> 30 44=014; a 0100 1 14= 35=4111111111111111DD201 -> 30 44=014; a 0100 1 14= 35=4111111111111111 -> 30 44=014
      a padded BIN has the same key: a 0100 5 32=00000541333 -> 00 32=00000541333; a 0101 5 -> 00; a 0101 5 32=00541333 -> 00; card 9000 5 0; r 0400 5 of=a 32=0541333 sent=1221180000 -> 00; card 9000 0 0
      only zeros pad a BIN: a 0100 1 32=10000541333 -> 58; a 0100 1 32=54133300000 -> 58; a 0100 1 32=000000541333 -> 30 44=032; a 0100 1 32=00041111199 -> 00
      a padded BIN that fits twice: table BINS 541333,541333,A,,AT/411111,411111,B,,AT/00541333,00541333,C,,DE; a 0100 1 32=00000541333 -> 58; b 0100 1 32=00541333 -> 00; r 0400 1 id=b -> 25; table LINKS A; c 0100 1 32=00541333 -> 58
      an issuer's link sends no requests: table LINKS A,,,issuer/C,,,both; a 0100 1 -> 58; b 0100 1 32=378282 -> 00
      PIN and chip data: a 0100 1 52=0011223344556677 -> 40; b 0100 1 55=9F260801 -> 40; c 0100 1 55=9F260801 32=378282 -> 00
      unused elements are skipped: a 0100 1 25=00 35=1234D567 102=X 128=0011223344556677 -> 00
      formats: a 0100 1 14= -> 30 44=014; a 0100 1 3=310000 -> 30 44=003; a 0100 1 13=0230 -> 30 44=013; a 0100 1 63=x -> 30 44=063; a 0120 1 -> 30 44=038; a 0400 1 -> 30 44=090; a 0200 1 -> 30 44=000; a 0100 1 -> 00
      refunds and 0 hold nothing: a 0100 99999 3=200000 -> 00; b 0100 0 -> 00; b 0101 0 -> 00; r 0400 0 of=a -> 00; block lost; c 0100 0 -> 41; card 9000 0 0
      partial approval: a 0100 9500 48=PA -> 10 4=000000009000 54=0057978C000000009500; a 0101 9500 48=PA -> 10 4=000000009000; a 0101 9600 48=PA -> 94; card 9000 9000 0
      partial approval of all, of nothing, of cash: c 0100 9500 48=PA 3=010000 -> 51; a 0100 9000 48=PA -> 00; b 0100 5 48=PA -> 51; fund 9; b 0101 5 48=PA -> 51; card 9009 9000 0
      an advice holds what there is: block stolen; a 0120 9500 38=ABC123 -> 00 38=ABC123; a 0121 9500 38=ABC123 -> 00; card 9000 9000 0; b 0120 5 38=X 2=4000000000000002 -> 00
      a reversed advice holds nothing again: a 0120 50 38=A -> 00; r 0400 50 of=a -> 00; a 0121 50 38=A -> 00; card 9000 0 0
      an advice approves no request: a 0100 9000 -> 00; b 0120 70 38=A -> 00; b 0100 70 -> 94; card 9000 9000 0
      an advice of a decline holds nothing: a 0120 70 38=A 39=51 -> 00; b 0120 70 39=05 -> 00; c 0120 70 38=A 39=Z1 -> 00; card 9000 0 0; d 0120 1 38=A 39=00 -> 00; e 0120 2 38=A 39=08 -> 00; f 0120 4 38=A 39=Y1 -> 00; card 9000 7 0
      an advice of a decline ends no approval: a 0100 70 -> 00; a 0120 70 39=91 -> 00; b 0120 5 39=51 raises=a -> 00; card 9000 70 0
      a completion replaces the hold: a 0100 7500 -> 00; b 0120 4200 code=a raises=a -> 00; card 9000 4200 0; b 0121 4200 code=a raises=a -> 00; card 9000 4200 0; present 1 4200 id=b -> matched; card 4800 0 0
      a completion by DE90: a 0100 100 -> 00; b 0120 4200 38=A of=a -> 00; card 9000 4200 0; present 1 4200 code=b -> matched; card 4800 0 0
      a completion under the request's key: a 0100 100 -> 00; a 0120 4200 code=a -> 00; a 0121 4200 code=a -> 00; card 9000 4200 0; r 0400 4200 of=a -> 00; card 9000 0 0
      a completion holds what is available: a 0100 100 -> 00; b 0100 8000 -> 00; c 0120 4200 38=A raises=a -> 00; card 9000 9000 0; r 0400 8000 of=b -> 00; card 9000 1000 0
      a completion of 0 ends the hold: a 0100 100 -> 00; b 0120 0 38=A raises=a -> 00; card 9000 0 0
      a completion after the presentment holds nothing: a 0100 100 -> 00; present 1 4200 id=a -> over; b 0120 4200 38=A raises=a -> 00; a 0120 4200 code=a -> 00; card 4800 0 0
      a completion without an open hold gets its own: a 0100 100 -> 00; pass P8D; b 0120 40 38=A raises=a -> 00; b 0121 40 38=A raises=a -> 00; c 0120 2 38=B raises=x -> 00; card 9000 42 0
      a completion replaces no other acquirer's hold: a 0100 100 -> 00; b 0120 40 38=A raises=a 32=378282 -> 00; card 9000 140 0
      the reversal of a completion ends the hold: a 0100 100 -> 00; b 0120 40 38=A raises=a -> 00; r 0420 40 of=b -> 00; card 9000 0 0
      an advice under the key of a decline holds: a 0100 9001 -> 51; a 0120 9001 38=A -> 00; a 0121 9001 38=A -> 00; card 9000 9000 0; r 0420 9001 of=a -> 00; a 0121 9001 38=A -> 00; card 9000 0 0; block lost; b 0100 5 -> 41; b 0120 5 38=B -> 00; card 9000 5 0
      an advice under a reversed key holds nothing: a 0100 5 -> 00; r 0420 5 of=a -> 00; b 0100 1 -> 00; s 0420 7 of=c -> 00; c 0120 7 38=A -> 00; a 0120 5 code=a -> 00; card 9000 1 0
      a reversal with its own date or RRN: a 0100 80 -> 00; b 0100 7 -> 00; r 0400 80 of=a 13=1222 raises=a -> 00; card 9000 7 0; r 0401 80 of=a 13=1222 raises=a -> 00; s 0420 7 of=b 37=OWN raises=b -> 00; card 9000 0 0
      it falls back to the message with DE90's STAN only: a 0100 80 -> 00; b 0100 20 raises=a -> 00; q 0400 80 of=lost raises=a -> 25; r 0420 100 of=lost raises=a -> 00; card 9000 100 0; s 0400 20 of=b 37=OWN raises=a -> 00; card 9000 80 0
      a declined key does not fall back: a 0100 80 -> 00; b 0100 9000 11=1 raises=a -> 51; r 0400 80 of=a 37=RRN2 raises=a -> 00; card 9000 80 0
      another amount frees nothing: a 0100 80 -> 00; r 0400 30 of=a -> 13; alarm reversal_amount_differs; s 0420 81 of=a -> 00; alarm reversal_amount_differs; t 0420 0 id=a -> 00; alarm reversal_amount_differs; card 9000 80 0; u 0400 80 of=a -> 00; card 9000 0 0
      a reversal in another currency frees nothing: a 0100 80 -> 00; r 0400 80 of=a 49=840 -> 13; alarm reversal_amount_differs; card 9000 80 0
      a remainder in another currency frees nothing: a 0100 80 -> 00; r 0400 80 of=a 95=1 49=840 -> 13; alarm reversal_amount_differs; card 9000 80 0
      the requested, approved or total amount frees all: a 0100 9500 48=PA -> 10; r 0400 9500 of=a -> 00; b 0100 9500 48=PA -> 10; s 0400 9000 of=b -> 00; c 0100 10 -> 00; d 0100 5 raises=c -> 00; t 0400 15 of=c -> 00; card 9000 0 0
      an increment's reversal has its amount: a 0100 80 -> 00; b 0100 20 raises=a -> 00; r 0400 5 of=b -> 13; alarm reversal_amount_differs; s 0400 100 of=b -> 00; s 0401 100 of=b -> 00; card 9000 80 0
      the reversal of a partial approval of nothing: a 0100 9000 -> 00; b 0100 5 48=PA -> 51; r 0400 5 of=b -> 00; card 9000 9000 0
      a 0420 after its 0400 keeps an increment: a 0100 30 -> 00; r 0400 30 of=a 95=10 -> 00; b 0100 40 raises=a -> 00; s 0420 30 of=a 95=10 -> 00; card 9000 50 0; t 0420 30 of=a 95=9 -> 00; card 9000 9 0
      increments: a 0100 1000 -> 00; b 0100 500 raises=a -> 00; b 0101 500 raises=a -> 00; b 0101 6 raises=a -> 94; a 0101 1000 -> 00; card 9000 1500 0
      an increment without funds keeps the hold: a 0100 8000 -> 00; b 0100 1001 raises=a -> 51; fund 5; b 0101 1001 raises=a -> 51; card 9005 8000 0
      an increment needs its acquirer's open hold: b 0100 5 raises=x -> 25; a 0100 10 -> 00; c 0100 5 raises=a 32=378282 -> 25; d 0100 0 raises=a -> 13; e 0100 999999999999 raises=a -> 13; r 0400 10 of=a -> 00; f 0100 5 raises=a -> 12
      an increment keeps the expiry: a 0100 10 -> 00; pass P6D; b 0100 5 raises=a -> 00; pass PT23H; card 9000 15 0; pass PT61M; card 9000 0 0; a 0101 10 -> 12; b 0101 5 raises=a -> 12; r 0400 10 of=a -> 12; s 0420 10 of=a -> 00
      reversal: a 0100 10 -> 00; b 0100 5 raises=a -> 00; r 0400 10 of=a -> 00; card 9000 0 0; r 0401 10 of=a -> 00; s 0420 10 of=a -> 00; a 0101 10 -> 12
      a partial reversal only lowers: a 0100 80 -> 00; r 0400 80 of=a 95=30 -> 00; s 0400 80 of=a 95=70 -> 00; card 9000 30 0; b 0100 50 raises=a -> 00; r 0401 80 of=a 95=30 -> 00; s 0401 80 of=a 95=70 -> 00; card 9000 80 0; t 0400 80 of=a 95=30 -> 00; card 9000 30 0
      the reversal of an increment: a 0100 80 -> 00; b 0100 20 raises=a -> 00; c 0100 7 raises=a -> 00; r 0400 20 of=b -> 00; s 0420 20 of=b -> 00; card 9000 87 0; b 0101 20 raises=a -> 12; t 0400 7 of=c 95=2 -> 00; card 9000 82 0; u 0400 7 of=c -> 00; card 9000 80 0
      a reversal by network id: a 0100 80 -> 00; q 0400 80 id=a 32=378282 -> 25; r 0400 80 id=a 95=5 -> 00; card 9000 5 0; s 0420 80 id=a -> 00; card 9000 0 0; t 0400 1 id=x -> 25
      a reversal before its original: r 0400 80 of=a -> 25; r 0401 80 of=a -> 25; a 0100 80 -> 12; s 0420 80 of=b -> 00; b 0100 80 -> 12; card 9000 0 0
      the reversal of a decline: a 0100 9001 -> 51; r 0400 9001 of=a -> 00; b 0100 1 49=840 -> 57; s 0400 1 of=b -> 00; a 0101 9001 -> 51
      a very late reversal: a 0100 10 -> 00; pass P100D; r 0400 10 of=a -> 12
      the issuer's limit: table CAPS B,EUR,500; a 0100 499 -> 00; b 0100 1 -> 00; c 0100 1 -> 05; d 0100 1 raises=a -> 05; e 0100 7 3=200000 -> 00; r 0400 1 of=b -> 00; f 0100 1 -> 00
      a request's own amount counts against the limit: table CAPS B,EUR,500; a 0100 501 -> 05; b 0100 400 -> 00; c 0100 101 raises=b -> 05; d 0100 100 raises=b -> 00; b 0101 400 -> 00; card 9000 500 0
      a suspended issuer: a 0100 80 -> 00; b 0100 7 -> 00; suspend B; c 0100 1 -> 05; d 0100 1 raises=a -> 05; a 0101 80 -> 00; e 0120 50 38=A raises=a -> 00; f 0120 2 38=B -> 00; r 0400 7 of=b -> 00; card 9000 52 0; reinstate B; g 0100 1 -> 00
      a suspended acquirer: a 0100 80 -> 00; suspend A; b 0100 1 -> 58; c 0100 1 3=200000 -> 58; d 0100 1 32=378282 -> 00; e 0120 2 38=B -> 00; r 0400 80 of=a -> 00; card 9000 3 0
      an issuer that has left: a 0100 80 -> 00; leave; b 0100 1 -> 15; c 0120 95 38=A raises=a -> 00; d 0120 2 38=B -> 00; card 9000 95 0
      the limit counts the position, and never stops clearing: table CAPS B,EUR,500; present 1 600 -> unmatched; a 0100 1 -> 05; present 2 600 -> unmatched; b 0120 5 38=A -> 00; card 7800 5 0
      lodging is held for 30 days: a 0100 1 18=7011 -> 00; b 0100 2 -> 00; pass P29D; card 9000 1 0; pass P1D; card 9000 0 0
      the most specific row of holds: table HOLDS ,,60,/5000-5999,,120,/5411,,180,/5411,ecom,240,; a 0100 1 18=7011 -> 00; b 0100 2 18=5812 -> 00; c 0100 4 -> 00; d 0100 8 22=812 -> 00; pass PT61S; card 9000 14 0; pass PT60S; card 9000 12 0; pass PT60S; card 9000 8 0
      a hold first repays the debt: a 0100 9000 -> 00; present 1 600 -> unmatched; card 9000 9000 600; pass P8D; b 0100 8401 -> 51; c 0100 8400 -> 00; card 8400 8400 0
      a debt does not take what stays on hold: a 0100 9000 -> 00; present 1 600 -> unmatched; r 0400 9000 of=a 95=8900 -> 00; card 8900 8900 500
      """;

  static Stream<Arguments> rules() {
    return RULES
        .lines()
        .map(line -> line.split(": ", 2))
        .map(parts -> Arguments.of(parts[0], parts[1]));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void aScriptGetsItsResponses(String rule, String script) throws IOException {
    try (Issuing issuing = new Issuing()) {
      issuing.play(script);
      assertThat(issuing.log).as(rule).allMatch(line -> line.startsWith("signed on"));
      assertThat(issuing.alarms).as(rule).isEmpty();
      assertThat(issuing.ledger.net("iss:B:EUR") + issuing.ledger.net(issuing.token))
          .isEqualTo(-issuing.ledger.net("owes:" + issuing.token));
    }
  }

  @Test
  void beyondTheLedgersHoldsARequestGets91() throws IOException {
    try (Issuing issuing = new Issuing()) {
      issuing.ledger.limitHolds(1);
      // The second partial approval would get 91 if the first one's empty hold had stayed.
      issuing.play(
          "fund -9000; e 0100 5 48=PA -> 51; fund 90; a 0100 1 48=PA -> 00; b 0100 1 -> 91; c 0120 1 38=A -> 00");
      issuing.play("d 0100 2 raises=a -> 00; r 0400 1 of=a -> 00; b 0101 1 -> 91; card 90 0 0");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--12-31, 2027-01-01, 2026-12-31",
    "--01-01, 2026-12-31, 2027-1-1",
    "--02-29, 2028-03-01, 2028-2-29"
  })
  void aKeyHasTheNearestYear(String local, LocalDate today, String day) {
    assertThat(MessageKey.day(MonthDay.parse(local), today)).isEqualTo(day);
  }
}
