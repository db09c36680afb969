package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.CardRanges;
import io.tallystick.cards.scheme.file.SealedCard;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Ranges of card numbers. The matching range with the most digits applies. */
public final class Bins implements CardRanges {
  private final List<TreeMap<Integer, BinRange>> byDigits = new ArrayList<>();

  /** The first six digits of all ranges. Rules out most digits of a text without a search. */
  private final BitSet prefixes = new BitSet();

  /** The first six digits of the ranges that have more. */
  private final BitSet longerPrefixes = new BitSet();

  private final BitSet ownArnDigits = new BitSet();

  private final Set<String> routedIssuers = new TreeSet<>();

  private Bins() {
    for (int digits = 0; digits <= BinRange.DIGITS_MAX; digits++) {
      byDigits.add(new TreeMap<>());
    }
  }

  static Bins of(List<Row> rows, Collection<Member> members) {
    Bins bins = new Bins();
    members.stream()
        .flatMap(member -> member.arnDigits().stream())
        .forEach(digits -> bins.ownArnDigits.set(Integer.parseInt(digits)));
    Map<BinRange, Integer> lines = new HashMap<>();
    for (Row row : rows) {
      BinRange range = BinRange.of(row);
      TreeMap<Integer, BinRange> ranges = bins.byDigits.get(range.digits());
      Map.Entry<Integer, BinRange> before = ranges.floorEntry(range.to());
      if (before != null && before.getValue().to() >= range.from()) {
        throw row.overlaps(lines.get(before.getValue()));
      }
      ranges.put(range.from(), range);
      lines.put(range, row.line());
      if (range.isRouted()) {
        bins.routedIssuers.add(range.member());
      }
      bins.prefixes.set(range.firstPrefix(), range.lastPrefix() + 1);
      if (range.digits() > BinRange.DIGITS_MIN) {
        bins.longerPrefixes.set(range.firstPrefix(), range.lastPrefix() + 1);
      }
    }
    return bins;
  }

  /** The range of a card, or of an acquirer, by its first 6 to 8 digits. */
  public Optional<BinRange> find(String first) {
    return find(Integer.parseInt(first), first.length());
  }

  private Optional<BinRange> find(int first, int length) {
    int number = first;
    for (int digits = length; digits >= BinRange.DIGITS_MIN; digits--) {
      Map.Entry<Integer, BinRange> range = byDigits.get(digits).floorEntry(number);
      if (range != null && range.getValue().to() >= number) {
        return Optional.of(range.getValue());
      }
      number /= 10;
    }
    return Optional.empty();
  }

  /**
   * Whether it is a number of under 16 digits in a range of more than 6. Its token shows 6 digits
   * and the last 4, so the range would reveal most of the rest.
   */
  public boolean isTooShort(SealedCard card) {
    return !card.hidden().isEmpty()
        && find(card.first() + card.hidden())
            .filter(range -> range.digits() > card.first().length())
            .isPresent();
  }

  /** Whether it is a token whose 6 digits fit both a range of 6 and a longer one. */
  public boolean isAmbiguous(SealedCard card) {
    return card.hidden().isEmpty()
        && card.first().length() == BinRange.DIGITS_MIN
        && longerPrefixes.get(Integer.parseInt(card.first()))
        && find(card.first()).isPresent();
  }

  /** Whether the cards with these first 6 to 8 digits are in a routed range. */
  public boolean isRouted(String first) {
    return find(first).filter(BinRange::isRouted).isPresent();
  }

  /** The members that have a routed range, sorted. */
  public Set<String> routedIssuers() {
    return Collections.unmodifiableSet(routedIssuers);
  }

  @Override
  public boolean hasCards(int firstDigits) {
    return prefixes.get(BinRange.prefix(firstDigits, FIRST_DIGITS))
        && find(firstDigits, FIRST_DIGITS).isPresent();
  }

  @Override
  public boolean hasArns(int sixDigits) {
    return prefixes.get(sixDigits) || ownArnDigits.get(sixDigits);
  }

  /**
   * Whether a member has a BIN that begins with these six digits. An ARN contains only the first
   * six digits of a longer BIN.
   */
  public boolean acquires(String member, String bin) {
    int low = Integer.parseInt(bin);
    int high = low;
    for (TreeMap<Integer, BinRange> ranges :
        byDigits.subList(BinRange.DIGITS_MIN, byDigits.size())) {
      Map.Entry<Integer, BinRange> range = ranges.floorEntry(high);
      while (range != null && range.getValue().to() >= low) {
        if (range.getValue().member().equals(member)) {
          return true;
        }
        range = ranges.lowerEntry(range.getKey());
      }
      low *= 10;
      high = high * 10 + 9;
    }
    return false;
  }

  /** The first digits of a member's first range. */
  public Optional<String> firstOf(String member) {
    return ranges().stream()
        .filter(range -> range.member().equals(member))
        .map(range -> range.texts()[0])
        .findFirst();
  }

  List<BinRange> ranges() {
    return byDigits.stream().flatMap(ranges -> ranges.values().stream()).toList();
  }
}
