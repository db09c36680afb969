package io.tallystick.cards.scheme.event.route;

import java.util.List;

/** Elements 39, 19, 23, 25 and 28, which advices and reversals keep. An absent one is empty. */
public record Details(
    String reason, String country, String cardSequence, String condition, String fee) {
  public static final Details NONE = new Details("", "", "", "", "");

  static Details read(Fields in) {
    return in.hasMore()
        ? new Details(in.text(2), in.text(3), in.text(3), in.text(2), in.text(9))
        : NONE;
  }

  /** They come last in a note, so that they can be left out. */
  List<String> fields() {
    return equals(NONE) ? List.of() : List.of(reason, country, cardSequence, condition, fee);
  }

  /** Those of a reversal, completed by those of its original. */
  public Details over(Details original) {
    return new Details(
        reason,
        country.isEmpty() ? original.country : country,
        cardSequence.isEmpty() ? original.cardSequence : cardSequence,
        condition.isEmpty() ? original.condition : condition,
        fee.isEmpty() ? original.fee : fee);
  }
}
