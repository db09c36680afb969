package io.tallystick.campaign.network;

import java.util.function.Function;

/**
 * The figures of one case.
 *
 * @param undecided authorisations that got 91 or 96
 * @param wholeMs from the end of the fault until all nodes were full members again
 */
record CaseResult(
    NetworkCase of, Pauses during, Pauses healing, int undecided, Restarts restarts, long wholeMs) {
  static final String TABLE_HEAD =
      """
      Longest pauses during each fault, and in brackets after it:

      | case | result | client | acceptor | guarded account | 91 or 96 | restarts | whole after |
      |---|---|---|---|---|---|---|---|""";

  String row(String verdict) {
    return format("| %s | %s | %s | %s | %s | %d | %d | %s |", verdict);
  }

  String summary(String verdict) {
    return format(
        "%2$s: client %3$s, acceptor %4$s, guarded %5$s, 91 or 96: %6$d, restarts: %7$d,"
            + " whole after %8$s",
        verdict);
  }

  private String format(String template, String verdict) {
    return template.formatted(
        of.name(),
        verdict,
        cell(Pauses::client),
        cell(Pauses::acceptor),
        cell(pauses -> pauses.guarded(of.limits())),
        undecided,
        restarts.total(),
        Pause.seconds(wholeMs));
  }

  private String cell(Function<Pauses, Pause> caller) {
    return "%s (%s)"
        .formatted(
            Pause.seconds(caller.apply(during).ms()), Pause.seconds(caller.apply(healing).ms()));
  }
}
