package io.tallystick.nostro.load;

import io.tallystick.nostro.message.StatementBalances.Balance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Joins the pages of one account into statements. A page whose own balances add up is a statement
 * by itself; others wait until the rest has arrived, in whatever file and order.
 */
final class Pagination {
  private final List<Joined> statements = new ArrayList<>();
  private final Map<String, Page> waiting = new LinkedHashMap<>();

  /**
   * A statement with all its pages.
   *
   * @param pages keys of those that could not be booked alone
   */
  record Joined(Page statement, List<String> pages, int lastPage) {}

  /**
   * @param pages of a file, in its order
   * @param kept pages of earlier files by their keys, oldest first
   */
  Pagination(List<Page> pages, Map<String, Page> kept) {
    Map<String, Page> loose = new LinkedHashMap<>();
    for (List<Page> run : runs(pages)) {
      Page whole = Page.join(run);
      boolean isWhole =
          !whole.head().isIso() || (whole.head().page() == 1 && !whole.head().hasMorePages());
      boolean hasOwnBalances =
          whole.balances().isClosingIntermediate() && whole.balances().isOpeningIntermediate();
      if (isWhole || hasOwnBalances || (whole.addsUp() && !repeatsBalances(run, kept))) {
        statements.add(new Joined(whole, List.of(), run.get(run.size() - 1).head().page()));
      } else {
        run.forEach(page -> loose.put(page.key(), page));
      }
    }
    if (!loose.isEmpty()) {
      Map<String, Page> all = new LinkedHashMap<>(kept);
      loose.keySet().forEach(all::remove);
      all.putAll(loose);
      complete(all, page -> page.head().number() + ' ' + page.head().id(), /* mustAddUp= */ false);
      complete(all, page -> page.head().number(), /* mustAddUp= */ true);
      loose.keySet().retainAll(all.keySet());
      waiting.putAll(loose);
    }
  }

  /** Statements to check and book. */
  List<Joined> statements() {
    return statements;
  }

  /** Pages of the file that lack others, by key. */
  Map<String, Page> waiting() {
    return waiting;
  }

  /** Where each page repeats the whole statement's balances, one may add up by chance. */
  private static boolean repeatsBalances(List<Page> run, Map<String, Page> kept) {
    Page page = run.get(0);
    return kept.values().stream()
        .anyMatch(
            other ->
                other.head().page() != page.head().page()
                    && isSameStatement(other, page)
                    && other.balances().closing().equals(page.balances().closing()));
  }

  private static boolean isSameStatement(Page one, Page other) {
    return one.head().format() == other.head().format()
        && one.head().number().equals(other.head().number());
  }

  /** Pages that follow each other in the file. */
  private static List<List<Page>> runs(List<Page> pages) {
    List<List<Page>> runs = new ArrayList<>();
    for (int at = 0; at < pages.size(); at++) {
      if (at == 0 || !continues(pages.get(at - 1), pages.get(at))) {
        runs.add(new ArrayList<>());
      }
      runs.get(runs.size() - 1).add(pages.get(at));
    }
    return runs;
  }

  private static boolean continues(Page before, Page page) {
    if (!isSameStatement(before, page)) {
      return false;
    }
    Optional<Balance> closing = before.balances().closing();
    Optional<Balance> opening = page.balances().opening();
    boolean isLinked =
        closing.isPresent()
            && opening.isPresent()
            && closing.get().amount() == opening.get().amount();
    if (page.isPaged() && before.isPaged()) {
      boolean isNext =
          before.head().hasMorePages() && page.head().page() == before.head().page() + 1;
      return isNext && (isLinked || !before.addsUp() || !page.addsUp());
    }
    return (closing.isEmpty() && opening.isEmpty())
        || (before.balances().isClosingIntermediate() && isLinked && mayBeNext(before, page));
  }

  /**
   * Where a balance recurs, only the page numbers show a lost or repeated page. Some banks state
   * none.
   */
  private static boolean mayBeNext(Page before, Page page) {
    int number = page.head().page();
    return number == before.head().page() + 1
        || (number <= 1
            && before.head().page() <= 1
            && (page.balances().isOpeningIntermediate()
                || page.balances().opening().get().amount()
                    != before.balances().opening().map(Balance::amount).orElse(0L)));
  }

  /** Removes the groups that have all their pages. The newest copy of a page counts. */
  private void complete(Map<String, Page> all, Function<Page, String> group, boolean mustAddUp) {
    Map<String, TreeMap<Integer, String>> groups = new LinkedHashMap<>();
    all.forEach(
        (key, page) ->
            groups
                .computeIfAbsent(group.apply(page), one -> new TreeMap<>())
                .put(page.head().page(), key));
    for (TreeMap<Integer, String> keys : groups.values()) {
      List<String> used = new ArrayList<>();
      boolean hasMore = true;
      while (hasMore && keys.containsKey(used.size() + 1)) {
        used.add(keys.get(used.size() + 1));
        hasMore = all.get(used.get(used.size() - 1)).head().hasMorePages();
      }
      if (!hasMore) {
        Page whole = Page.join(used.stream().map(all::get).toList());
        if (whole.addsUp() || !mustAddUp) {
          statements.add(new Joined(whole, used, used.size()));
          used.forEach(all::remove);
        }
      }
    }
  }
}
