package io.tallystick.fx.bilateral.rules;

import io.tallystick.nostro.match.Hashes;
import io.tallystick.program.event.PayOutTerms;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the receivables and payables that an entry names. */
final class ReferenceIndex {
  private static final int WORDS_OF_REFERENCE_MAX = 8;

  /** In free text, such a number is more likely a part of a date or an amount. */
  private static final Pattern SHORT_NUMBER = Pattern.compile("[0-9]{0,3}");

  private final Map<Long, Set<Expected>> byHash = new HashMap<>();

  ReferenceIndex(List<Expected> all) {
    for (Expected one : all) {
      for (String reference : one.references()) {
        Stream.of(reference, PayOutTerms.plain(reference))
            .forEach(
                form ->
                    byHash.computeIfAbsent(Hashes.of(form), any -> new LinkedHashSet<>()).add(one));
      }
    }
  }

  /** For each known reference of an entry, all that have it. */
  Set<Set<Expected>> namedBy(UnappliedEntry.Details entry) {
    Set<Set<Expected>> named = new LinkedHashSet<>();
    entry.references().stream().filter(byHash::containsKey).map(byHash::get).forEach(named::add);
    List<String> words = List.of(PayOutTerms.plain(entry.text()).split("[.]", -1));
    for (int at = 0; at < words.size(); ) {
      at = addLongest(words, at, named);
    }
    return named;
  }

  /**
   * Returns the position after the longest reference that begins at a word, since T1-2 does not
   * name T1.
   */
  private int addLongest(List<String> words, int from, Set<Set<Expected>> named) {
    for (int to = Math.min(words.size(), from + WORDS_OF_REFERENCE_MAX); to > from; to--) {
      String text = String.join(".", words.subList(from, to));
      Set<Expected> found = byHash.get(Hashes.of(text));
      if (found != null && !SHORT_NUMBER.matcher(text).matches()) {
        named.add(found);
        return to;
      }
    }
    return from + 1;
  }
}
