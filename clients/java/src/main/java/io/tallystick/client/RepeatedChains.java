package io.tallystick.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Determines the results of resent chains. The ledger returns {@code exists} for the first row of
 * such a chain and {@code linked_event_failed} for all others, whether equal or not. A program that
 * took this for a refusal could pay twice. So the other rows are queried again, each as the first
 * row of its own chain. This settles nothing: only rows with used ids are queried, and those never
 * take effect again.
 *
 * @param <T> transfers or accounts
 */
final class RepeatedChains<T> {
  /** Rows per query: the row itself, and one that ends its chain. */
  private static final int QUESTION_ROWS = 2;

  private final Predicate<T> isLinked;
  private final Function<List<T>, List<Boolean>> areThere;
  private final Function<List<T>, List<RowResult>> send;

  /**
   * @param isLinked whether a row is linked to the next one
   * @param areThere for each row, whether its id has taken effect
   * @param send submits a list and returns the ledger's results
   */
  RepeatedChains(
      Predicate<T> isLinked,
      Function<List<T>, List<Boolean>> areThere,
      Function<List<T>, List<RowResult>> send) {
    this.isLinked = isLinked;
    this.areThere = areThere;
    this.send = send;
  }

  /** The results, with {@code linked_event_failed} replaced where the actual result is known. */
  List<RowResult> told(List<T> rows, List<RowResult> results) {
    List<Integer> hidden = hidden(rows, results);
    if (hidden.isEmpty()) {
      return results;
    }
    List<RowResult> told = new ArrayList<>(results);
    List<Boolean> there = areThere.apply(hidden.stream().map(rows::get).toList());
    List<Integer> asked = new ArrayList<>();
    for (int i = 0; i < hidden.size(); i++) {
      if (there.get(i)) {
        asked.add(hidden.get(i));
      }
    }
    int atOnce = LedgerClient.ROWS_MAX / QUESTION_ROWS;
    for (int from = 0; from < asked.size(); from += atOnce) {
      ask(rows, asked.subList(from, Math.min(asked.size(), from + atOnce)), told);
    }
    return told;
  }

  /** Rows without a result of their own, since the first row of their chain exists. */
  private List<Integer> hidden(List<T> rows, List<RowResult> results) {
    List<Integer> hidden = new ArrayList<>();
    boolean again = false;
    for (int row = 0; row < rows.size(); row++) {
      String result = results.get(row).result();
      if (row == 0 || !isLinked.test(rows.get(row - 1))) {
        again = result.equals(RowResult.EXISTS);
      } else if (again && result.equals(RowResult.LINKED_EVENT_FAILED)) {
        hidden.add(row);
      }
    }
    return hidden;
  }

  private void ask(List<T> rows, List<Integer> asked, List<RowResult> told) {
    List<T> questions = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    for (int row : asked) {
      places.add(questions.size());
      questions.add(rows.get(row));
      int end = endOfChain(rows, row);
      if (end > row) {
        questions.add(rows.get(end));
      }
    }
    List<RowResult> answers = send.apply(questions);
    for (int i = 0; i < asked.size(); i++) {
      told.set(asked.get(i), answers.get(places.get(i)));
    }
  }

  private int endOfChain(List<T> rows, int row) {
    int end = row;
    while (end < rows.size() - 1 && isLinked.test(rows.get(end))) {
      end++;
    }
    return end;
  }
}
