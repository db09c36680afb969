package io.tallystick.campaign.network;

import java.util.List;
import java.util.stream.Stream;

/**
 * The longest pause of each caller in one period.
 *
 * @param clients of ordinary transfers, one for each node at which a client began
 * @param guarded the same for each guarded account
 */
record Pauses(List<Pause> clients, Pause acceptor, List<List<Pause>> guarded) {
  Pause client() {
    return Pause.longest(clients);
  }

  /** That of the account that waited longest. */
  Pause guarded(Limits limits) {
    return Pause.longest(
        guarded.stream()
            .map(each -> limits.throughSomeNode() ? Pause.shortest(each) : Pause.longest(each))
            .toList());
  }

  /** A finding for each caller that waited too long. */
  List<String> beyond(Limits limits, String period) {
    return Stream.concat(
            Stream.concat(clients.stream(), Stream.of(acceptor))
                .flatMap(pause -> beyond(pause, limits.ordinaryMs(), period)),
            beyond(guarded(limits), limits.guardedMs(), period))
        .toList();
  }

  private static Stream<String> beyond(Pause pause, long limitMs, String period) {
    return pause.ms() <= limitMs
        ? Stream.empty()
        : Stream.of(
            "%s waited %s, beginning %s into %s; the limit is %s"
                .formatted(
                    pause.caller(),
                    Pause.seconds(pause.ms()),
                    Pause.seconds(pause.atMs()),
                    period,
                    Pause.seconds(limitMs)));
  }
}
