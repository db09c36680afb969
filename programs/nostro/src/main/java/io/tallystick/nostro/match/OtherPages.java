package io.tallystick.nostro.match;

import java.util.List;
import java.util.stream.Stream;

/** Recognises the other pages of a new page's statement. They share no line with it. */
final class OtherPages {
  private final StatementHead head;

  /** A page number that occurs twice shows that the bank gives several statements one number. */
  private final boolean isNumberReused;

  OtherPages(StatementHead head, List<Statement> near) {
    this.head = head;
    List<Integer> pages =
        Stream.concat(
                Stream.of(head), near.stream().filter(Statement::isComplete).map(Statement::head))
            .filter(one -> one.name().equals(head.name()))
            .map(StatementHead::page)
            .toList();
    this.isNumberReused = pages.stream().distinct().count() < pages.size();
  }

  boolean include(Statement other) {
    return isNumberReused ? head.isNextPageTo(other.head()) : head.isOtherPageOf(other.head());
  }
}
