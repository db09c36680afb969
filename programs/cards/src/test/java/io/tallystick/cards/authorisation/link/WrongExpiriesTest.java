package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.WrongExpiries;
import io.tallystick.cards.clearing.booking.Clearer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Guesses of a card's expiry, which is 2912. */
class WrongExpiriesTest {
  private static final String FOUR_GUESSES =
      "g1 0100 1 14=3001 -> 54; g2 0100 1 14=3002 -> 54; g3 0100 0 14=3003 -> 54; g4 0100 1 14=3004 -> 54; ";
  private static final String FIFTH = "g5 0100 1 14=3005 -> 54; alarm expiry_guessed";

  private final Issuing issuing = new Issuing();
  private int number = 100;

  @AfterEach
  void stop() {
    issuing.close();
    assertThat(issuing.alarms).isEmpty();
  }

  @Test
  void theFifthWrongDateStopsItsAcquirerForAnHourAndNoResponseRevealsTheDate() throws IOException {
    issuing.play(FOUR_GUESSES + "a 0100 1 -> 00; " + FIFTH);
    issuing.play("b 0100 1 -> 59; c 0100 1 14=3006 -> 59; d 0100 1 49=840 -> 59; e 0100 0 -> 59");
    issuing.play("f 0100 2 32=378282 -> 00; a 0101 1 -> 00; h 0120 4 38=A -> 00; card 9000 7 0");
    issuing.play("r 0400 1 of=a -> 00; pass PT59M; i 0100 1 -> 59; pass PT1M; j 0100 1 -> 00");
  }

  @Test
  void repeatsAndOneOutdatedDateCountOnce() throws IOException {
    issuing.play(FOUR_GUESSES + FOUR_GUESSES + "h 0100 1 14=3001 -> 54; a 0100 1 -> 00; " + FIFTH);
    issuing.play("pass PT1H; g5 0101 1 14=3005 -> 54; b 0100 1 -> 00");
  }

  @Test
  void liftingALockOutStartsTheCountAgainOnEveryAcceptor() throws IOException {
    issuing.play(FOUR_GUESSES + FIFTH + "; a 0100 1 -> 59");
    assertThat(WrongExpiries.lockOuts(issuing.ledger, issuing.clock, issuing.token))
        .containsOnlyKeys("A");

    assertThat(WrongExpiries.lift(issuing.ledger, issuing.clock, issuing.token, "anna")).isTrue();

    assertThat(WrongExpiries.lift(issuing.ledger, issuing.clock, issuing.token, "anna")).isFalse();
    issuing.play("b 0100 1 14=3006 -> 54; c 0100 1 -> 00");
    assertThat(ask(directory(issuing.alarms), "2912")).isEqualTo("00");
  }

  @Test
  void datesCountForADay() throws IOException {
    issuing.play(FOUR_GUESSES + "pass PT23H; " + FIFTH + "; pass PT61M");
    issuing.play("h 0100 1 14=3006 -> 54; a 0100 1 -> 00");
  }

  @Test
  void acceptorsAddUpTheirCountsAndARestartKeepsTheStop() throws IOException {
    List<String> alarms = new ArrayList<>();
    CardDirectory other = directory(alarms);
    issuing.play(FOUR_GUESSES + "card 9000 0 0");
    assertThat(ask(other, "3005")).isEqualTo("54");
    issuing.play("a 0100 1 -> 59; alarm expiry_guessed");
    other.refresh();
    other.refresh();
    assertThat(alarms).singleElement().asString().contains("A has sent 5", issuing.token);
    issuing.play("pass PT30M");
    assertThat(ask(directory(alarms), "2912")).isEqualTo("59");
    issuing.play("pass PT30M");
    assertThat(ask(directory(alarms), "2912")).isEqualTo("00");
  }

  @Test
  void aBurstIsStoppedBeforeTheLedgerHasAnyOfIt() throws IOException {
    Switch link = issuing.signOn(issuing.ledger);
    for (int month = 1; month <= 12; month++) {
      link.write(link.frame("0100", request("29%02d".formatted(month))));
    }
    List<String> codes = new ArrayList<>();
    for (int month = 1; month <= 12; month++) {
      codes.add(link.read().get(39));
    }
    assertThat(codes).containsOnly("54", "59").filteredOn("54"::equals).hasSize(5);
    issuing.play("alarm expiry_guessed");
  }

  private CardDirectory directory(List<String> alarms) {
    return CardDirectory.read(issuing.ledger, issuing.clock, (code, text) -> alarms.add(text));
  }

  private Map<Integer, String> request(String expiry) {
    Map<Integer, String> request = Switch.purchase(++number, 1);
    request.put(14, expiry);
    return request;
  }

  private String ask(CardDirectory directory, String expiry) throws IOException {
    Acceptor.Settings settings = Acceptor.Settings.onLoopback();
    try (Acceptor acceptor =
        new Acceptor(issuing.ledger, directory, Clearer.KEYS, settings, issuing.clock, issuing)) {
      Switch link = issuing.connect(acceptor);
      link.manage("001");
      return link.send("0100", request(expiry)).get(39);
    }
  }
}
