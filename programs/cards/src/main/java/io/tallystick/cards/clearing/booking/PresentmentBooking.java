package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.clearing.booking.BookingState.DecidedBefore;
import io.tallystick.cards.clearing.booking.BookingState.Exempt;
import io.tallystick.cards.clearing.booking.BookingState.NeedsApproval;
import io.tallystick.cards.clearing.booking.BookingState.Open;
import io.tallystick.cards.clearing.booking.BookingState.Principal;
import io.tallystick.cards.clearing.booking.CardSide.KnownHold;
import io.tallystick.cards.clearing.booking.CardSide.SoughtHold;
import io.tallystick.cards.clearing.refund.RefundMarks;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardHistory;
import io.tallystick.cards.scheme.card.PlannedPosts;
import io.tallystick.cards.scheme.card.PostableHolds;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Books a group of presentments that no limit on refunds concerns, with their rows on cards.
 *
 * <p>A sale whose hold is among the {@link PostableHolds} posts it without a read. If the hold has
 * ended, the ledger refuses the chain, which uses up no id. Then, as for every other sale that
 * names an authorisation, the card's history decides. So only a history makes such a sale late or
 * unmatched. A post may be refused, so a sale whose match {@linkplain PlannedPosts depends on it}
 * waits for the next round, with the later records of its card. A {@link RoutedSale} waits likewise
 * for an earlier one of its authorisation.
 *
 * <p>It also decides the sales that clear only {@linkplain Clearing#unlessApproved with an
 * approval}, including those that {@link SuspendedSales} has left open. Holds change, so either
 * their chain or their rejection takes the id of their line, and every run of the file has the same
 * result.
 */
final class PresentmentBooking implements Pipeline.Group {
  /** An authorised sale has five rows, so the chains of this many usually fit into a request. */
  static final int TOGETHER_MAX = Ledger.ROWS_MAX / 5;

  private final Ledger ledger;
  private final TakenFile file;
  private final SuspendedSales suspensions;
  private final CardSides sides;
  private final CardViews views;
  private final RefundMarks marks;
  private final Ids ids = new Ids();
  private final List<Booking> bookings;

  /** The records without a result. */
  private final List<Booking> open;

  /** The tokens of the cards that are kept here, or have a routed authorisation. */
  private final Set<String> cards = new HashSet<>();

  /** The posts that the ledger has refused as expired. A history may not show that yet. */
  private final List<Posting> expired = new ArrayList<>();

  /** The ledger's time when histories were last read, in nanoseconds since 1970. */
  private long nowNs;

  PresentmentBooking(
      Ledger ledger,
      TakenFile file,
      Clearing rules,
      SuspendedSales suspensions,
      CardSides sides,
      CardViews views,
      List<Booking> bookings) {
    this.ledger = ledger;
    this.file = file;
    this.suspensions = suspensions;
    this.sides = sides;
    this.views = views;
    this.marks = new RefundMarks(file);
    this.bookings = bookings;
    for (Booking booking : bookings) {
      Optional<Rejection> unlessApproved = rules.unlessApproved(booking.transfers);
      if (unlessApproved.isPresent()) {
        booking.moveTo(booking.clearable().unlessApproved(unlessApproved.get()));
      } else if (rules.suspendedParty(booking.transfers).isEmpty()) {
        sides.findHold(booking);
      }
    }
    sides.findCards(bookings);
    suspensions.decide(bookings);
    this.open = new ArrayList<>(bookings);
    open.removeIf(booking -> !booking.isOpen());
    for (Booking booking : open) {
      if (booking.card().mode() != CardSide.Mode.AT_ISSUER) {
        cards.add(token(booking));
      }
    }
  }

  private static String token(Booking booking) {
    return booking.record().card().token();
  }

  @Override
  public boolean has(String token) {
    return cards.contains(token);
  }

  @Override
  public void plan(Pipeline.Round round, Predicate<String> isBusy) {
    List<Booking> free =
        open.stream().filter(one -> !has(token(one)) || !isBusy.test(token(one))).toList();
    Map<String, CardHistory> histories = readHistories(free);
    Map<String, PlannedPosts> posts = new HashMap<>();
    Set<String> waiting = new HashSet<>();
    Set<RouteKey> stepped = new HashSet<>();
    if (free.stream().anyMatch(one -> one.card() instanceof RoutedSale)) {
      nowNs = ledger.newestNs();
    }
    for (Booking booking : free) {
      String token = token(booking);
      if (waiting.contains(token)
          || (booking.card() instanceof RoutedSale sale
              && sale.takesStep()
              && !stepped.add(sale.key()))) {
        continue;
      }
      Optional<Authorisation> found = match(booking, histories);
      if (posts.containsKey(token) && posts.get(token).affect(sides.references(booking), found)) {
        waiting.add(token);
        continue;
      }
      RecordRows onCard = onCard(booking, found);
      Optional<NeedsApproval> unapproved = unapproved(booking, found, onCard);
      List<Posting> chain =
          unapproved.map(this::rejectionChain).orElseGet(() -> clearingChain(booking, onCard));
      if (!round.add(chain, results -> take(booking, unapproved, onCard, chain, results))) {
        return;
      }
      if (onCard.postsHold()) {
        posts
            .computeIfAbsent(token, any -> new PlannedPosts())
            .add(onCard.note().networkId(), found);
      }
    }
  }

  /** By token. If one sale requires its card's history, that decides all sales of the card. */
  private Map<String, CardHistory> readHistories(List<Booking> sales) {
    Map<String, List<CardView.Sought>> byCard = new LinkedHashMap<>();
    for (Booking sale : sales) {
      if (sale.card() instanceof SoughtHold) {
        byCard.computeIfAbsent(token(sale), any -> new ArrayList<>());
      }
    }
    if (byCard.isEmpty()) {
      return Map.of();
    }
    for (Booking sale : sales) {
      if (sale.card() instanceof KnownHold known && byCard.containsKey(token(sale))) {
        sale.moveCardTo(known.sought());
      }
      if (sale.card() instanceof SoughtHold sought) {
        byCard.get(token(sale)).add(views.sought(sale.record(), sought.references()));
      }
    }
    nowNs = ledger.newestNs();
    Map<String, CardHistory> histories = views.read(byCard);
    for (Posting post : expired) {
      CardHistory history = histories.get(post.movement().debit());
      if (history != null) {
        history.expire(post.phase().hold(), post.data().data64());
      }
    }
    return histories;
  }

  private static Optional<Authorisation> match(Booking sale, Map<String, CardHistory> histories) {
    return sale.card() instanceof SoughtHold sought
        ? histories.get(token(sale)).match(sale.transfers.acquirer(), sought.references())
        : Optional.empty();
  }

  private RecordRows onCard(Booking booking, Optional<Authorisation> found) {
    CardSide card = booking.card();
    Presentment record = booking.record();
    if (card instanceof RoutedSale sale) {
      return sale.rows(nowNs, ledger::publicId, ids);
    }
    if (card instanceof KnownHold known) {
      return known.rows(record, ids);
    }
    if (card instanceof SoughtHold sought && found.isPresent()) {
      RecordRows rows = RecordRows.matched(record, found.get(), nowNs, ids);
      return sought.mayRenew() ? rows : rows.withoutRenewal();
    }
    return card.unmatched(record, ids);
  }

  /** The state of a sale that requires an approval and presents none; otherwise empty. */
  private Optional<NeedsApproval> unapproved(
      Booking booking, Optional<Authorisation> found, RecordRows onCard) {
    if (booking.state() instanceof NeedsApproval sale
        && (!onCard.note().isApproved() || restsOnLateAdvice(booking, found))) {
      return Optional.of(sale);
    }
    return Optional.empty();
  }

  private boolean restsOnLateAdvice(Booking sale, Optional<Authorisation> found) {
    long suspendedNs = suspensions.sinceNs(sale.transfers);
    return (found.isPresent() && !found.get().covers(sale.record().amount(), suspendedNs))
        || (sale.card() instanceof RoutedSale routed && !routed.isCovered(suspendedNs));
  }

  private List<Posting> rejectionChain(NeedsApproval sale) {
    return Ops.chain(
        Stream.concat(Stream.of(marks.of(sale.rejection())), sale.referral().stream()).toList());
  }

  private List<Posting> clearingChain(Booking booking, RecordRows onCard) {
    Open state = booking.open();
    List<Posting> rows = new ArrayList<>(booking.transfers.postings(file, ids, state.attempt()));
    rows.addAll(onCard.rows());
    if (state instanceof Exempt exempt) {
      rows.add(exempt.exemption().posting(file.name(), booking.line(), ids));
    } else if (state instanceof NeedsApproval) {
      rows.add(RefundMarks.mark(marks.lineId(booking.line())));
    }
    return Ops.chain(rows);
  }

  private void take(
      Booking booking,
      Optional<NeedsApproval> unapproved,
      RecordRows onCard,
      List<Posting> chain,
      List<RowResult> results) {
    ChainResult decisive = ChainResult.of(results);
    Posting row = chain.get(decisive.row());
    // A line's mark has other flags if a further row is linked to it.
    boolean isTaken = decisive.is(TransferResult.EXISTS) || decisive.result().isTakenOtherwise();
    if (row.code() == Code.REFUND_MARK && isTaken) {
      booking.moveTo(booking.open().lineTaken());
    } else if (row.code() == Code.SALE_REFERRED && isTaken) {
      // The file has the same record twice.
      booking.moveTo(unapproved.orElseThrow().referralTaken());
    } else if (unapproved.isPresent()) {
      Answers.allSettled(results);
      booking.reject(unapproved.get().rejection());
    } else if (decisive.row() >= RecordTransfers.LEGS) {
      refusedOnCard(booking, row, decisive.result());
    } else {
      booking.moveTo(afterPrincipal(booking, onCard, chain.get(0), results));
    }
  }

  private void refusedOnCard(Booking booking, Posting row, RowResult result) {
    if (booking.card().mode() == CardSide.Mode.KEPT
        && result.is(TransferResult.PENDING_TRANSFER_EXPIRED)) {
      expired.add(row);
    }
    booking.moveCardTo(booking.card().refused(row, result));
  }

  /** The state after a chain that has settled, or that principal or interchange has broken. */
  private static BookingState afterPrincipal(
      Booking booking, RecordRows onCard, Posting principal, List<RowResult> results) {
    Open state = booking.open();
    RowResult first = results.get(0);
    ChainOutcome outcome = ChainOutcome.of(results);
    return switch (outcome) {
      case CLEARED ->
          state.cleared(
              new Principal(principal.id(), first.timestampNs(), !first.isCreated()),
              onCard.note());
      case NEXT_ATTEMPT -> state.withAttempt(state.attempt() + 1);
      case DUPLICATE -> state.rejected(booking.duplicate());
      default -> state.rejected(booking.rejectionBy(outcome).orElseThrow());
    };
  }

  @Override
  public boolean conclude() {
    readDecisions();
    open.removeIf(booking -> !booking.isOpen());
    Booking.readRoutes(ledger, open);
    return open.isEmpty();
  }

  /** Takes the decisions that another run of the file has stored under the ids of lines. */
  private void readDecisions() {
    List<Booking> decided =
        open.stream().filter(one -> one.state() instanceof DecidedBefore).toList();
    Map<Booking, Settled> lines = Lookups.settled(ledger, decided, one -> marks.lineId(one.line()));
    Checks.equal(lines.size(), decided.size(), "decisions under the ids of lines");
    lines.forEach(
        (booking, line) -> {
          DecidedBefore state = (DecidedBefore) booking.state();
          Optional<Rejection> stored = booking.storedRejection(line);
          booking.moveTo(
              stored.isPresent()
                  ? state.rejected(stored.get())
                  : state.accepted(SaleExempted.read(line)));
        });
  }

  @Override
  public List<Judged> results() {
    return Booking.results(ledger, bookings);
  }
}
