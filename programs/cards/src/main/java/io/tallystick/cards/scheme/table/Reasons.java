package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.Stage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** The table {@code reasons}. A row with a reason takes precedence, then one with a currency. */
public final class Reasons {
  private final Map<List<String>, ReasonRow> rows = new HashMap<>();

  Reasons() {}

  /** Adds a row unless another one has the same conditions, which is returned. */
  Optional<ReasonRow> add(ReasonRow row) {
    return Optional.ofNullable(
        rows.putIfAbsent(List.of(row.reason(), row.stage().wireName(), row.currency()), row));
  }

  /** The row that allows a stage, for a sale in a currency. */
  public Optional<ReasonRow> find(String reason, Stage stage, String currency) {
    return stated(reason, stage, currency).filter(row -> row.days() != ReasonRow.NOT_ALLOWED);
  }

  private Optional<ReasonRow> stated(String reason, Stage stage, String currency) {
    for (String name : List.of(reason.toLowerCase(Locale.ROOT), "")) {
      for (String code : List.of(currency, "")) {
        ReasonRow row = rows.get(List.of(name, stage.wireName(), code));
        if (row != null) {
          return Optional.of(row);
        }
      }
    }
    return Optional.empty();
  }

  /** The longest deadline in days. */
  public int longest() {
    return all().mapToInt(ReasonRow::days).max().orElse(0);
  }

  /** The longest deadline for a chargeback in days; empty if no sale can be charged back. */
  public OptionalInt longestChargeback() {
    return all().filter(row -> row.stage() == Stage.CHARGEBACK).mapToInt(ReasonRow::days).max();
  }

  /** Names the chargebacks without a row for their representment, as in "fraud in EUR". */
  public Optional<String> withoutRepresentment() {
    return all()
        .filter(row -> row.stage() == Stage.CHARGEBACK)
        .filter(row -> stated(row.reason(), Stage.REPRESENTMENT, row.currency()).isEmpty())
        .map(
            row ->
                (row.reason().isEmpty() ? "any reason" : row.reason())
                    + " in "
                    + (row.currency().isEmpty() ? "any currency" : row.currency()))
        .sorted()
        .reduce((one, other) -> one + ", " + other);
  }

  /** An omitted row would make such a chargeback final at once. */
  void refuseMissingRepresentment() {
    Optional<String> missing = withoutRepresentment();
    if (missing.isPresent()) {
      throw CardError.REPRESENTMENT_MISSING.error(
          "reasons: no acquirer could contest a chargeback for %s. Add a row for representment with the same reason and currency. If the chargeback is to be final, write none in its days"
              .formatted(missing.get()));
    }
  }

  /** Refuses fees in a currency in which the network has no position to receive them. */
  void refuseUnpayable(Collection<Member> members, Member network) {
    // Members that have left can still dispute.
    Set<String> disputable = Member.sharedCurrencies(members.stream());
    for (ReasonRow row : all().filter(one -> one.fee() > 0).toList()) {
      for (String currency : row.currency().isEmpty() ? disputable : Set.of(row.currency())) {
        if (!network.currencies().contains(currency)) {
          throw Member.notOfNetwork(
              "reasons has a fee for a " + row.stage().wireName() + " in", currency);
        }
      }
    }
  }

  Stream<ReasonRow> all() {
    return rows.values().stream();
  }
}
