package io.tallystick.program.remote;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.client.BulkReads.Latest;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads {@link CardholderAccounts}. Thread-safe. */
final class CardholderReads {
  /** Most readers need only the latest few transfers. */
  private static final int FIRST_PAGE_ROWS = 8;

  /** A sale's hold is usually among the latest few transfers of its card. */
  private static final int FIRST_BULK_ROWS = 3;

  private static final int BULK_ROWS_MAX = 768;
  private static final int GROWTH = 4;

  /** About 3 MB, so that a parsed response does not outlive the young generation. */
  private static final int ROWS_IN_MEMORY = 3_072;

  /** The server's limit for balances of one request. */
  private static final int ACCOUNTS_MAX = 1_000;

  private final LedgerClient client;
  private final Authorship authorship;

  CardholderReads(LedgerClient client, Authorship authorship) {
    this.client = client;
    this.authorship = authorship;
  }

  /** See {@link Ledger#cardholderBalances}. */
  Map<String, Balances> balances(List<String> accounts, long atNs) {
    Map<String, Balances> found = new HashMap<>();
    for (int from = 0; from < accounts.size(); from += ACCOUNTS_MAX) {
      List<String> some = accounts.subList(from, Math.min(accounts.size(), from + ACCOUNTS_MAX));
      found.putAll(client.balances(some, atNs).byAccount());
    }
    return found;
  }

  /** See {@link Ledger#history}. */
  void history(String account, long fromNs, Predicate<Settled> wantsMore) {
    readOn(new Reader(new HistoryRead(account, fromNs, wantsMore)));
  }

  private void readOn(Reader reader) {
    String path = AccountHistory.path(reader.read.account(), reader.read.fromNs());
    try {
      reader.takeAll(Pages.transfers(client.api(), path, FIRST_PAGE_ROWS).iterator());
    } catch (TallystickException e) {
      if (!e.is(ProtocolError.ACCOUNT_NOT_FOUND)) {
        throw e;
      }
    }
  }

  /**
   * See {@link Ledger#histories}. Each round asks again, with a higher limit, for those that need
   * more.
   */
  void histories(List<HistoryRead> reads) {
    List<Reader> open = reads.stream().map(Reader::new).toList();
    for (int rows = FIRST_BULK_ROWS; !open.isEmpty() && rows <= BULK_ROWS_MAX; rows *= GROWTH) {
      open = round(open, rows);
    }
    open.forEach(this::readOn);
  }

  private List<Reader> round(List<Reader> readers, int rows) {
    List<Reader> open = new ArrayList<>();
    for (int from = 0; from < readers.size(); from += ROWS_IN_MEMORY / rows) {
      List<Reader> some =
          readers.subList(from, Math.min(readers.size(), from + ROWS_IN_MEMORY / rows));
      long fromNs = some.stream().mapToLong(reader -> reader.read.fromNs()).min().orElseThrow();
      List<String> accounts = some.stream().map(reader -> reader.read.account()).toList();
      Iterator<Optional<Latest>> found =
          client.bulk().latestTransfers(accounts, OldestFirst.from(fromNs), rows).iterator();
      for (Reader reader : some) {
        if (found.next().filter(reader::needsOlder).isPresent()) {
          open.add(reader);
        }
      }
    }
    return open;
  }

  /** Passes on each transfer of a history once, although its pages overlap. */
  private final class Reader {
    final HistoryRead read;

    /** Newer transfers have been passed on, or have settled since the first page. */
    private long beforeNs = Long.MAX_VALUE;

    Reader(HistoryRead read) {
      this.read = read;
    }

    private boolean take(SettledTransfer one) {
      if (one.timestampNs() >= beforeNs) {
        return true;
      }
      beforeNs = one.timestampNs();
      // An operator can void a hold, too.
      boolean counts = Translation.phase(one).endsHold() || authorship.isOwn(one);
      return beforeNs >= read.fromNs()
          && (!counts || read.wantsMore().test(Translation.settled(one)));
    }

    /** Returns whether the reading goes on. */
    boolean takeAll(Iterator<SettledTransfer> newestFirst) {
      while (newestFirst.hasNext()) {
        if (!take(newestFirst.next())) {
          return false;
        }
      }
      return true;
    }

    boolean needsOlder(Latest page) {
      return takeAll(page.transfers().iterator()) && page.hasOlder();
    }
  }
}
