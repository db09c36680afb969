package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.rules.TermsRules;
import io.tallystick.fx.bilateral.rules.TermsRules.Mismatch;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.error.DeskError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One task for each difference in settlement terms, however many unsettled trades have it. */
final class TermsTasks {
  private TermsTasks() {}

  static List<BilateralTask> of(BilateralDesk desk) {
    TermsRules rules = desk.termsRules();
    Map<List<Mismatch>, List<Trade>> trades =
        desk.fixingRules()
            .confirmed()
            .filter(ours -> isUnsettled(rules.fixingsOf(ours)))
            .collect(
                Collectors.groupingBy(
                    ours -> rules.mismatches(desk.trade(ours.id())),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return trades.entrySet().stream()
        .filter(one -> !one.getKey().isEmpty())
        .map(one -> task(desk, one.getKey(), one.getValue()))
        .toList();
  }

  /** Frees the other trades of its nets. Empty if it is not netted, or one of them has an order. */
  static Optional<BilateralTask.Remedy> leavingNets(BilateralDesk desk, Trade ours) {
    TermsRules rules = desk.termsRules();
    return Optional.of(
            BilateralTask.Remedy.of(
                "it agrees to settle this trade outside the nets",
                "trade",
                "route",
                ours.label(),
                "gross"))
        .filter(
            any ->
                rules.nets(ours)
                    && !rules.system(ours).isElsewhere()
                    && rules.fixingsOf(ours).stream().allMatch(Fixing::isReplaceable));
  }

  private static boolean isUnsettled(List<Fixing> fixings) {
    return fixings.isEmpty() || fixings.stream().anyMatch(Fixing::isOpen);
  }

  private static BilateralTask task(
      BilateralDesk desk, List<Mismatch> mismatches, List<Trade> trades) {
    Trade first =
        Collections.min(trades, Comparator.comparing(desk.timetable()::confirmationDeadline));
    List<BilateralTask.Remedy> remedies = new ArrayList<>();
    remedies.add(
        BilateralTask.Remedy.of(
            "it has agreed to our terms by telephone", "trade", "accept", first.label()));
    if (desk.termsRules().fixingsOf(first).stream().allMatch(Fixing::isReplaceable)) {
      mismatches.stream()
          .flatMap(one -> one.system().stream())
          .distinct()
          .forEach(
              system ->
                  remedies.add(
                      BilateralTask.Remedy.of(
                          "it settles " + system.text(),
                          "trade",
                          "route",
                          first.label(),
                          system.name().toLowerCase(Locale.ROOT))));
    }
    leavingNets(desk, first).ifPresent(remedies::add);
    String text =
        "%s. No order is booked for %s%s until the confirmation or our table is corrected"
            .formatted(
                mismatches.stream().map(Mismatch::text).collect(Collectors.joining("; ")),
                first.label(),
                trades.size() == 1 ? "" : " and " + (trades.size() - 1) + " more");
    return new BilateralTask(
        DeskError.SETTLEMENT_DIFFERS.code(),
        first.counterparty(),
        first.label(),
        text,
        Optional.of(desk.timetable().confirmationDeadline(first)),
        remedies);
  }
}
