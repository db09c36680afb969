package io.tallystick.campaign.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tallystick.campaign.operator.Evidence.Ack;
import io.tallystick.campaign.operator.Evidence.Fence;
import io.tallystick.campaign.operator.Evidence.History;
import io.tallystick.campaign.operator.Evidence.Loss;
import io.tallystick.campaign.operator.Evidence.Reading;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class EvidenceTest {
  private static final History FIRST = new History(0, 1, Loss.NONE, Set.of());
  private static final History UNASKED = new History(1, 1000, Loss.NONE, Set.of());
  private static final History GIVES_UP =
      new History(2, 1000, Loss.BEYOND_SOURCES, Set.of("stored"));
  private static final History GOES_BACK = new History(3, 1000, Loss.ANY, Set.of("stored"));
  private static final History LATER = new History(4, 2000, Loss.NONE, Set.of());

  static Stream<Arguments> losses() {
    return Stream.of(
        arguments("within one history", ack("paid", FIRST, 10), FIRST, true),
        arguments("acknowledged after the read began", ack("paid", FIRST, 60), FIRST, false),
        arguments("the read has it", ack("kept", FIRST, 10), UNASKED, false),
        arguments("only a rival named a loss", ack("paid", FIRST, 10), UNASKED, true),
        arguments("only the nodes given up had it", ack("paid", FIRST, 10), GIVES_UP, false),
        arguments("a source had it", ack("stored", FIRST, 10), GIVES_UP, true),
        arguments("going back", ack("stored", FIRST, 10), GOES_BACK, false),
        arguments("acknowledged after going back", ack("paid", GOES_BACK, 10), GOES_BACK, true),
        arguments("an earlier recovery named it", ack("paid", FIRST, 10), LATER, false),
        arguments("acknowledged after all earlier recoveries", ack("paid", LATER, 10), LATER, true),
        arguments("a rival began later", ack("paid", GIVES_UP, 10), UNASKED, false),
        arguments("an old folder lacks a later epoch", ack("paid", LATER, 10), FIRST, false),
        arguments(
            "a later epoch was set aside", new Ack("paid", LATER, "reader", 9, 10), FIRST, true));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("losses")
  void noTransferIsLostUnlessAnOptionNamedTheLoss(
      String when, Ack ack, History read, boolean isViolation) {
    Reading reading = new Reading(read, "reader", 50, Set.of("kept"));

    assertThat(violations(List.of(ack), List.of(reading), List.of()))
        .hasSize(isViolation ? 1 : 0)
        .allMatch(line -> line.contains("lost in " + read) && line.contains(ack.id()));
  }

  /** The node on the disk "payer" has proof of GIVES_UP from 100 to 200 ms. */
  static Stream<Arguments> forks() {
    Ack theirs = new Ack("theirs", GIVES_UP, "other", 150, 151);
    Ack theirsBefore = new Ack("theirs", GIVES_UP, "other", 50, 51);
    return Stream.of(
        arguments("an old folder before the fence", List.of(ack("paid", FIRST, 90), theirs), false),
        arguments("an old folder in contact", List.of(ack("paid", FIRST, 150), theirs), true),
        arguments(
            "an old folder after the contact", List.of(ack("paid", FIRST, 900), theirs), true),
        arguments(
            "a folder that no fence reached",
            List.of(new Ack("paid", FIRST, "far", 900, 901), theirs),
            false),
        arguments("the new epoch never settled", List.of(ack("paid", FIRST, 150)), false),
        arguments("the node has joined", List.of(ack("paid", GIVES_UP, 150), theirs), false),
        arguments("a later epoch", List.of(ack("paid", LATER, 150), theirs), false),
        arguments("rivals in contact", List.of(ack("paid", UNASKED, 150), theirs), true),
        arguments("the rival has stopped", List.of(ack("paid", UNASKED, 150), theirsBefore), false),
        arguments(
            "rivals that are apart again", List.of(ack("paid", UNASKED, 900), theirs), false));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("forks")
  void noTwoHistoriesSettleWhereAFenceReaches(String when, List<Ack> acks, boolean isViolation) {
    assertThat(violations(acks, List.of(), List.of(new Fence("payer", GIVES_UP, 100, 200))))
        .hasSize(isViolation ? 1 : 0)
        .allMatch(line -> line.contains("second history beside " + GIVES_UP));
  }

  @Test
  void aDrillsPaymentBelongsToNoHistory() {
    Reading reading = new Reading(LATER, "reader", 50, Set.of(Evidence.DRILL_PAYMENT));

    assertThat(violations(List.of(), List.of(reading), List.of()))
        .containsExactly("a drill's payment is in " + LATER);
  }

  @ParameterizedTest
  @CsvSource({
    "recover --apply, false, NONE",
    "recover --apply --new-epoch --other-data two --other-data three, true, NONE",
    "recover --apply --new-epoch --other-data two --other-data three, false, BEYOND_SOURCES",
    "recover --apply --new-epoch --other-data two --give-up 3, true, BEYOND_SOURCES",
    "recover --apply --ignore cassandra, true, BEYOND_SOURCES",
    "recover --apply --until 20, true, ANY",
    "recover --apply --keep-source data, true, ANY"
  })
  void onlyCertainOptionsNameALoss(String command, boolean hasFolder, Loss named) {
    assertThat(Loss.namedBy(List.of(command.split(" ", -1)), hasFolder)).isEqualTo(named);
  }

  private static Ack ack(String id, History history, long answeredMs) {
    return new Ack(id, history, "payer", answeredMs - 1, answeredMs);
  }

  private static List<String> violations(
      List<Ack> acks, List<Reading> readings, List<Fence> fences) {
    return new Evidence(List.of(FIRST, UNASKED, GIVES_UP, GOES_BACK, LATER), acks, readings, fences)
        .violations();
  }
}
