package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.cardholder.CardChanged;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.Bins;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rejects the records of short card numbers whose issuer the first six digits cannot decide. Such a
 * record still clears in the range of six digits if the ledger ties its card to that issuer. Only
 * transfers from before the file's acceptance count, so that every run has the same result.
 */
final class ShortCards {
  private final Ledger ledger;
  private final TakenFile file;
  private final Bins bins;

  ShortCards(Ledger ledger, TakenFile file, Bins bins) {
    this.ledger = ledger;
    this.file = file;
    this.bins = bins;
  }

  /**
   * The rejections among some records, by line.
   *
   * @param hasApproval whether a record presents a routed approval, which decides its issuer
   */
  Map<Integer, Rejection> rejections(
      List<Presentment> records, Predicate<Presentment> hasApproval) {
    List<Presentment> undecided =
        records.stream()
            .filter(one -> bins.isTooShort(one.card()) || bins.isAmbiguous(one.card()))
            .filter(hasApproval.negate())
            .toList();
    if (undecided.isEmpty()) {
      return Map.of();
    }
    Ids ids = new Ids();
    Map<Presentment, Settled> opened =
        Lookups.settled(ledger, undecided, one -> CardChanged.id(one.card().token(), 1, ids));
    opened.values().removeIf(opening -> opening.timestampNs() > file.takenNs());
    Map<String, Original> cleared =
        new Originals(ledger)
            .find(
                undecided.stream()
                    .flatMap(one -> Stream.of(one.arn(), one.reversedArn()))
                    .collect(Collectors.toSet()));
    return undecided.stream()
        .filter(one -> !opened.containsKey(one))
        .filter(one -> !followsSale(one, cleared.get(one.originalArn())))
        .filter(one -> !isOfThisFile(one, cleared.get(one.arn())))
        .collect(Collectors.toMap(Presentment::line, this::rejection));
  }

  private boolean followsSale(Presentment record, Original sale) {
    return sale != null
        && sale.principal().timestampNs() < file.takenNs()
        && sale.acquirer().equals(file.member())
        && sale.token().equals(record.card().token())
        && bins.find(record.card().first())
            .filter(range -> range.member().equals(sale.issuer()))
            .isPresent();
  }

  /** Releases up to 0.8 cleared such records, and their files can be sent again. */
  private boolean isOfThisFile(Presentment record, Original earlier) {
    return earlier != null && earlier.principal().data().equals(file.userData(record.line()));
  }

  private Rejection rejection(Presentment record) {
    return bins.isTooShort(record.card())
        ? Rejection.of(
            record,
            Field.CARD,
            ClearingError.CARD_TOO_SHORT,
            "a card in a BIN range of more than 6 digits has a number of at least 16")
        : Rejection.of(
            record,
            Field.CARD,
            ClearingError.CARD_AMBIGUOUS,
            "the token's 6 digits fit several BIN ranges: send the card number");
  }
}
