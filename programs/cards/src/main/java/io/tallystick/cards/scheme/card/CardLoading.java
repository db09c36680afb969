package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.file.CardRanges;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Opens and funds the cards of a file. Safe to interrupt and repeat. Not thread-safe. */
public final class CardLoading {
  /** Cards per request: each has up to two accounts, and two transfers. */
  private static final int TOGETHER = 4_000;

  private final Ledger ledger;
  private final CardStates states;
  private final Consumer<String> progress;
  private final Ids ids = new Ids();

  /** The result of a row's funding or withdrawal. */
  public enum Funding {
    NONE,
    WAITING,
    DONE,
    DONE_BEFORE,
    /** A withdrawal above the card's balance. It has used up its reference. */
    FUNDS_MISSING,
    REFERENCE_USED;

    public boolean isRefused() {
      return this == FUNDS_MISSING || this == REFERENCE_USED;
    }
  }

  /**
   * The result of a file.
   *
   * @param digest of its rows, whatever the file's format; the approval has it in {@code
   *     user_data_128}
   * @param opened number of new cards
   * @param funding of each row, in order
   * @param ranges of the card numbers that were masked in references
   */
  public record Loaded(Id digest, int opened, List<Funding> funding, CardRanges ranges) {}

  /**
   * Loads files into a ledger.
   *
   * @param progress receives a line now and then during a long file
   */
  public CardLoading(Ledger ledger, Consumer<String> progress) {
    this.ledger = ledger;
    this.states = new CardStates(ledger);
    this.progress = progress;
  }

  /**
   * Opens the cards, requests the approval of the amounts, and books them once they have it.
   *
   * @throws TallystickException INVALID if a row cannot be loaded; nothing has changed then
   */
  public Loaded load(List<CardEntry> entries, String who) {
    return load(entries, who, () -> {});
  }

  /**
   * @param beforeBooking runs once all rows are valid, and stops the load if it throws
   */
  public Loaded load(List<CardEntry> entries, String who, Runnable beforeBooking) {
    Map<String, CardState> known =
        states.of(entries.stream().map(CardEntry::token).collect(Collectors.toSet()));
    Catalogue catalogue = new Catalogue(ledger);
    catalogue.membersAsOf(Long.MAX_VALUE);
    Tables tables = catalogue.latest(Set.of(TableName.MEMBERS, TableName.BINS));
    CardOpening opening = new CardOpening(entries, tables, known);
    Id digest = ids.digest(entries.stream().map(CardEntry::text).collect(Collectors.joining("\n")));
    beforeBooking.run();
    int opened = open(opening, known, digest, who);
    List<CardEntry> funded = entries.stream().filter(entry -> entry.amount() != 0).toList();
    Optional<FileApproval> approval =
        funded.isEmpty() ? Optional.empty() : approval(funded, digest, who);
    Iterator<Funding> results =
        approval
            .map(given -> fund(funded, given, opening, tables.bins(), who))
            .orElseGet(() -> Collections.nCopies(funded.size(), Funding.WAITING))
            .iterator();
    List<Funding> funding = new ArrayList<>();
    entries.forEach(entry -> funding.add(entry.amount() == 0 ? Funding.NONE : results.next()));
    return new Loaded(digest, opened, funding, tables.bins());
  }

  private int open(CardOpening opening, Map<String, CardState> known, Id digest, String who) {
    Id mark = ids.of("card-file/" + KeyedIds.hex(digest));
    // Otherwise an old file, loaded again, would undo a renewal.
    boolean setsExpiry = ledger.find(mark).isEmpty();
    List<CardState> changes =
        opening.tokens().stream()
            .flatMap(token -> opening.next(token, known.get(token), setsExpiry).stream())
            .toList();
    for (int from = 0; from < changes.size(); from += TOGETHER) {
      List<CardState> some = changes.subList(from, Math.min(changes.size(), from + TOGETHER));
      ledger.open(
          some.stream().flatMap(state -> state.accounts().drafts().stream()).distinct().toList());
      List<RowResult> results =
          submit(some.stream().map(state -> List.of(state.posting(who, ids))).toList());
      for (int at = 0; at < some.size(); at++) {
        String token = some.get(at).token();
        if (!results.get(at).isCreated()) {
          states.change(token, state -> opening.next(token, state, setsExpiry), who);
        }
      }
      report("opened", from + some.size(), changes.size());
    }
    Answers.allSettled(submit(List.of(List.of(Posting.of(mark, Code.CARD_LOAD, Accounts.none())))));
    return (int) changes.stream().filter(state -> state.number() == 1).count();
  }

  /** Empty while the request waits. */
  private Optional<FileApproval> approval(List<CardEntry> funded, Id digest, String who) {
    FileApproval approval = new FileApproval(digest, true);
    Optional<Settled> given = RequestingLedger.approval(ledger, approval.id(ids));
    if (given.isPresent()) {
      return given.map(FileApproval::of);
    }
    List<RowResult> result = ledger.submit(List.of(approval.request(funded, who, ids))).join();
    if (result.get(0).isTakenOtherwise()) {
      // The request of an earlier release still waits.
      approval = new FileApproval(digest, false);
      result = ledger.submit(List.of(approval.request(funded, who, ids))).join();
    }
    if (result.get(0).isWaiting()) {
      return Optional.empty();
    }
    Answers.allSettled(result);
    return Optional.of(approval);
  }

  private List<Funding> fund(
      List<CardEntry> funded,
      FileApproval approval,
      CardOpening opening,
      CardRanges ranges,
      String who) {
    List<Funding> funding = new ArrayList<>();
    for (int from = 0; from < funded.size(); from += TOGETHER) {
      List<RowResult> results =
          submit(
              funded.subList(from, Math.min(funded.size(), from + TOGETHER)).stream()
                  .map(
                      entry ->
                          entry.funding(
                              opening.accounts(entry.token()), approval, ranges, who, ids))
                  .toList());
      for (int at = 0; at < results.size(); at += 2) {
        funding.add(outcome(results.subList(at, at + 2)));
      }
      report("funded", funding.size(), funded.size());
    }
    approval.end(ids).ifPresent(end -> Answers.allSettled(ledger.submit(List.of(end)).join()));
    return funding;
  }

  private static Funding outcome(List<RowResult> chain) {
    RowResult decisive = ChainResult.of(chain).result();
    if (decisive.isSettled()) {
      return decisive.isCreated() ? Funding.DONE : Funding.DONE_BEFORE;
    }
    if (decisive.isTakenOtherwise()) {
      return Funding.REFERENCE_USED;
    }
    if (decisive.is(TransferResult.ID_ALREADY_FAILED)) {
      // Only a withdrawal has its money in the second row.
      return chain.get(0).isBurnt() ? Funding.REFERENCE_USED : Funding.FUNDS_MISSING;
    }
    if (decisive.is(TransferResult.EXCEEDS_CREDITS)) {
      return Funding.FUNDS_MISSING;
    }
    throw Answers.refused(chain);
  }

  private List<RowResult> submit(List<List<Posting>> chains) {
    List<RowResult> results = new ArrayList<>();
    Body.of(chains).forEach(body -> results.addAll(ledger.submit(body.rows()).join()));
    return results;
  }

  private void report(String what, int done, int all) {
    if (all > TOGETHER) {
      progress.accept(String.format(Locale.ROOT, "%s %,d of %,d", what, done, all));
    }
  }
}
