package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * As many nets of one currency of a window as fit into a note.
 *
 * @param part from 0
 * @param byMember minor units, positive to receive
 */
public record NetsRecorded(int window, String currency, int part, SortedMap<String, Long> byMember)
    implements Event {

  /** The parts that record all nets; none if there are no nets. */
  public static List<NetsRecorded> parts(
      int window, String currency, SortedMap<String, Long> nets) {
    List<NetsRecorded> parts = new ArrayList<>();
    for (String note : NoteText.ofWords(currency, words(nets))) {
      parts.add(parse(window, parts.size(), note));
    }
    return parts;
  }

  public static NetsRecorded of(TransferRow row) {
    return parse((int) row.data().data64(), row.data().data32(), row.note());
  }

  private static NetsRecorded parse(int window, int part, String note) {
    List<String> words = List.of(note.split(" ", -1));
    SortedMap<String, Long> nets = new TreeMap<>();
    for (String word : words.subList(1, words.size())) {
      int equals = word.indexOf('=');
      nets.put(word.substring(0, equals), Long.parseLong(word.substring(equals + 1)));
    }
    return new NetsRecorded(window, words.get(0), part, Collections.unmodifiableSortedMap(nets));
  }

  private static List<String> words(SortedMap<String, Long> nets) {
    return nets.entrySet().stream().map(net -> net.getKey() + '=' + net.getValue()).toList();
  }

  public Posting posting(Ids ids) {
    return Posting.of(
            ids.of("nets/" + window + '/' + currency + '/' + part), code(), Accounts.none())
        .with(new UserData(ids.digest(note()), window, part))
        .with(note());
  }

  @Override
  public int code() {
    return Code.NETS;
  }

  @Override
  public String note() {
    return currency + ' ' + String.join(" ", words(byMember));
  }

  @Override
  public String text() {
    String nets =
        byMember.entrySet().stream()
            .map(net -> net.getKey() + ' ' + Money.format(net.getValue(), currency))
            .collect(Collectors.joining("; "));
    return "Nets of window %d in %s: %s.".formatted(window, currency, nets);
  }
}
