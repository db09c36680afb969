package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.clearing.booking.BookingState.Clearable;
import io.tallystick.cards.clearing.booking.BookingState.Cleared;
import io.tallystick.cards.clearing.booking.BookingState.DecidedBefore;
import io.tallystick.cards.clearing.booking.BookingState.Exempt;
import io.tallystick.cards.clearing.booking.BookingState.NeedsApproval;
import io.tallystick.cards.clearing.booking.BookingState.Principal;
import io.tallystick.cards.clearing.booking.BookingState.Rejected;
import io.tallystick.cards.clearing.booking.CardSide.AtIssuer;
import io.tallystick.cards.clearing.booking.CardSide.KnownHold;
import io.tallystick.cards.clearing.booking.CardSide.Mode;
import io.tallystick.cards.clearing.booking.CardSide.NoRows;
import io.tallystick.cards.clearing.booking.CardSide.SoughtHold;
import io.tallystick.cards.clearing.booking.CardSide.Unbooked;
import io.tallystick.cards.clearing.booking.CardSide.Unmatched;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.PostableHolds;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BookingStateTest {
  private static final Presentment SALE =
      Judged.only(
              Presentment.class,
              Samples.judged(Samples.file("A", 1, List.of(Samples.sale(1, "1000")))))
          .get(0);
  private static final RecordMatched NOTE = RecordMatched.unmatched(SALE);
  private static final Rejection REASON = new Rejection(2, SALE.arn(), "card", "code", "text");
  private static final SaleExempted ADMITTED = new SaleExempted(SaleExempted.Basis.ADMITTED);
  private static final Principal FIRST = new Principal(new Id(0, 1), 5, false);
  private static final Principal REPEAT = new Principal(new Id(0, 1), 5, true);

  private static final CardAccounts ACCOUNTS = new CardAccounts("TOKEN", "B", "EUR");
  private static final References NAMED = new References(7, "", "");
  private static final CardSide CARD = new Unmatched(ACCOUNTS);
  private static final CardSide KNOWN =
      new KnownHold(ACCOUNTS, NAMED, new PostableHolds.Hold(0, 1, 0, 1_000, 0, 9, false));
  private static final RoutedAuthorisation LOG =
      new RoutedAuthorisation(new RouteKey("TOKEN", "A", 7));

  private static final Posting REFERRAL = row(Code.SALE_REFERRED);
  private static final Posting CHARGE = row(Code.CHARGE);
  private static final Posting POST = row(Code.HOLD).with(Phase.posting(new PublicId(FIRST.id())));
  private static final Posting RENEWAL = row(Code.HOLD).with(Phase.holding(60));
  private static final TransferResult EXPIRED = TransferResult.PENDING_TRANSFER_EXPIRED;
  private static final TransferResult BURNT = TransferResult.ID_ALREADY_FAILED;

  private static final Clearable CLEARABLE = new Clearable(3, CARD);
  private static final Exempt EXEMPT = new Exempt(3, CARD, ADMITTED);
  private static final NeedsApproval UNREFERRED =
      new NeedsApproval(3, CARD, REASON, Optional.empty());
  private static final NeedsApproval REFERRED =
      new NeedsApproval(3, CARD, REASON, Optional.of(REFERRAL));
  private static final DecidedBefore DECIDED = new DecidedBefore(3, CARD);
  private static final Cleared CLEARED = cleared(FIRST, NOTE, Optional.empty());
  private static final Rejected REJECTED = new Rejected(REASON);

  private static Posting row(int code) {
    return Posting.of(new Id(0, code), code, Accounts.none());
  }

  private static Cleared cleared(
      Principal principal, RecordMatched note, Optional<SaleExempted> exemption) {
    return new Cleared(principal, Mode.KEPT, note, exemption, List.of());
  }

  private static SoughtHold sought(boolean mayRenew, int rebuilds) {
    return new SoughtHold(ACCOUNTS, NAMED, mayRenew, rebuilds);
  }

  static Stream<Arguments> transitions() {
    CardSide other = new Unbooked();
    RecordMatched stored = RecordMatched.unbooked(SALE);
    return Stream.of(
        arguments(CLEARABLE.withAttempt(4), new Clearable(4, CARD)),
        arguments(CLEARABLE.exempt(ADMITTED), EXEMPT),
        arguments(CLEARABLE.unlessApproved(REASON), UNREFERRED),
        arguments(CLEARABLE.referred(REASON, REFERRAL), REFERRED),
        arguments(CLEARABLE.cleared(FIRST, NOTE), CLEARED),
        arguments(CLEARABLE.rejected(REASON), REJECTED),
        arguments(EXEMPT.withCard(other), new Exempt(3, other, ADMITTED)),
        arguments(EXEMPT.lineTaken(), DECIDED),
        arguments(EXEMPT.cleared(FIRST, NOTE), cleared(FIRST, NOTE, Optional.of(ADMITTED))),
        arguments(
            REFERRED.withAttempt(4), new NeedsApproval(4, CARD, REASON, Optional.of(REFERRAL))),
        arguments(REFERRED.referralTaken(), UNREFERRED),
        arguments(REFERRED.lineTaken(), DECIDED),
        arguments(REFERRED.cleared(FIRST, NOTE), CLEARED),
        arguments(DECIDED.accepted(Optional.empty()), CLEARABLE),
        arguments(DECIDED.accepted(Optional.of(ADMITTED)), EXEMPT),
        arguments(DECIDED.rejected(REASON), REJECTED),
        arguments(
            CLEARABLE.cleared(REPEAT, NOTE).withStoredNote(stored),
            cleared(REPEAT, stored, Optional.empty())));
  }

  @ParameterizedTest
  @MethodSource("transitions")
  void aTransitionKeepsTheDataThatIsStillValid(BookingState next, BookingState expected) {
    assertThat(next).isEqualTo(expected);
  }

  static Stream<Arguments> refusals() {
    RoutedSale routed = new RoutedSale(SALE, LOG, false, false, true, 0);
    return Stream.of(
        arguments(KNOWN, POST, EXPIRED, sought(true, 1)),
        arguments(KNOWN, POST, BURNT, new Unbooked()),
        arguments(KNOWN, CHARGE, BURNT, new Unbooked()),
        arguments(sought(false, 1), POST, EXPIRED, sought(false, 2)),
        arguments(sought(true, 1), RENEWAL, BURNT, sought(false, 1)),
        arguments(sought(true, 1), CHARGE, BURNT, new Unbooked()),
        arguments(CARD, CHARGE, BURNT, new Unbooked()),
        arguments(new Unbooked(), row(Code.UNBOOKED), BURNT, new NoRows(true)),
        arguments(
            routed,
            row(Code.ROUTED_MATCH),
            BURNT,
            new RoutedSale(SALE, LOG, false, false, false, 0)),
        arguments(routed, POST, EXPIRED, new RoutedSale(SALE, LOG, false, true, true, 0)),
        arguments(routed, RENEWAL, BURNT, new RoutedSale(SALE, LOG, true, false, true, 0)),
        arguments(
            routed,
            row(Code.MESSAGE),
            BURNT,
            new RoutedSale(SALE, LOG, false, false, true, LOG.nextStep())));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void theNextChainDoesWithoutARefusedRowOnTheCard(
      CardSide side, Posting row, TransferResult result, CardSide expected) {
    CardSide next = side.refused(row, RowResult.ofTransfer(result));

    assertThat(next).isEqualTo(expected);
    assertThat(next.mode()).isEqualTo(side.mode());
  }

  private static Booking in(BookingState state) {
    Booking booking =
        new Booking(
            new RecordTransfers(
                SALE, "A", "B", Optional.empty(), Accounts.none(), Accounts.none()));
    booking.moveTo(state);
    return booking;
  }

  static Stream<ThrowingCallable> impossible() {
    RowResult expired = RowResult.ofTransfer(EXPIRED);
    return Stream.of(
        () -> in(REJECTED).moveTo(CLEARED),
        () -> in(CLEARED).moveTo(REJECTED),
        () -> in(CLEARED).moveTo(CLEARABLE),
        () -> in(CLEARED).moveTo(cleared(REPEAT, NOTE, Optional.empty())),
        () -> in(DECIDED).open(),
        () -> in(EXEMPT).clearable(),
        () -> in(CLEARABLE).cleared(),
        CLEARABLE::lineTaken,
        UNREFERRED::referralTaken,
        () -> CLEARED.withStoredNote(NOTE),
        () -> new Clearable(0, KNOWN).unlessApproved(REASON),
        () -> new SoughtHold(ACCOUNTS, References.NONE),
        () -> sought(true, SoughtHold.REBUILDS_MAX).refused(POST, expired),
        () -> new AtIssuer().refused(CHARGE, expired),
        () -> new NoRows(true).refused(CHARGE, expired));
  }

  @ParameterizedTest
  @MethodSource("impossible")
  void anImpossibleTransitionBreaksAnInvariant(ThrowingCallable transition) {
    assertThatThrownBy(transition)
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("invariant_broken"));
  }
}
