package io.tallystick.cards.window;

import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.NumberedTransfers.Numbered;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The latest states of all open windows, by currency. A list of them is stored in the ledger from
 * time to time, so that a starting program reads only the changes since then, not the whole
 * history. Not thread-safe.
 */
final class OpenWindows {
  /** Number of state changes after which a new list is written. */
  private static final int CHANGES_MAX = 2_000;

  /** A longer list does not fit into one request, so a start then reads everything. */
  private static final int LISTED_MAX = 50_000;

  private final Ledger ledger;
  private final WindowReads reads;
  private final NumberedTransfers lists;
  private final Ids ids = new Ids();
  private final SortedMap<Key, StateChange> open =
      new TreeMap<>(Comparator.comparing(Key::window).thenComparing(Key::currency));

  /** Changes up to this time are known; 0 before the first read. */
  private long knownToNs;

  private int changesSinceList;

  /** One currency of a window. */
  record Key(int window, String currency) {
    static Key of(StateChange state) {
      return new Key(state.window(), state.currency());
    }
  }

  OpenWindows(Ledger ledger, WindowReads reads) {
    this.ledger = ledger;
    this.reads = reads;
    this.lists = new NumberedTransfers(ledger, number -> ids.of(id(number)));
  }

  private static String id(int number) {
    return "open/" + number;
  }

  /** The latest states, oldest windows first. */
  List<StateChange> states() {
    return List.copyOf(open.values());
  }

  /** Applies a newer state. */
  void keep(StateChange state) {
    if (state.state().isLast()) {
      open.remove(Key.of(state));
    } else {
      open.merge(Key.of(state), state, StateChange::later);
    }
  }

  /** Reads the changes since the last call. */
  void update() {
    long newestNs = ledger.newestNs();
    if (knownToNs == 0) {
      knownToNs = readList();
    }
    if (knownToNs == 0) {
      readAll(newestNs);
    } else {
      List<StateChange> changes = reads.changes(knownToNs, Long.MAX_VALUE);
      changes.forEach(this::keep);
      changesSinceList += changes.size();
    }
    if (changesSinceList >= CHANGES_MAX && open.size() <= LISTED_MAX) {
      writeList(knownToNs == 0 ? newestNs : knownToNs);
      changesSinceList = 0;
    }
    knownToNs = newestNs;
  }

  /** Reads all states, newest first. Memory grows only with open windows. */
  private void readAll(long toNs) {
    Set<Key> ended = new HashSet<>();
    reads.forEachChange(
        toNs,
        change -> {
          changesSinceList++;
          Key key = Key.of(change);
          if (change.state().isLast()) {
            ended.add(key);
          } else if (!ended.contains(key)) {
            keep(change);
          }
          if (change.number() == 1) {
            ended.remove(key);
          }
        });
  }

  /** Applies the states of the latest list. Returns its time, or 0 if there is none. */
  private long readList() {
    Numbered latest = lists.last();
    if (latest.number() == 0) {
      return 0;
    }
    UserData data = latest.transfer().data();
    for (int part = 0; part < data.data32(); part++) {
      String[] words = ledger.find(part(latest.number(), part)).orElseThrow().note().split(" ");
      for (int at = 0; at < words.length; at += 2) {
        reads.state(Integer.parseInt(words[at]), words[at + 1]).ifPresent(this::keep);
      }
    }
    return data.data64();
  }

  private Id part(int number, int part) {
    return ids.of(id(number) + '/' + part);
  }

  /**
   * Writes a list.
   *
   * @param toNs later changes are read beside it
   */
  private void writeList(long toNs) {
    int number = lists.last().number() + 1;
    List<String> keys =
        open.keySet().stream().map(key -> key.window() + " " + key.currency()).toList();
    List<Posting> rows = new ArrayList<>();
    for (String note : NoteText.ofWords("", keys)) {
      rows.add(row(part(number, rows.size())).with(note));
    }
    rows.add(row(ids.of(id(number))).with(new UserData(Id.ZERO, toNs, rows.size())));
    // If another program has used the same number, its list is equivalent.
    ledger.submit(Ops.chain(rows)).join();
  }

  private static Posting row(Id id) {
    return Posting.of(id, Code.OPEN_WINDOWS, Accounts.none());
  }
}
