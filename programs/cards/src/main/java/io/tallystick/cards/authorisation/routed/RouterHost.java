package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.Acceptance;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.table.HoldTerms;
import io.tallystick.client.RowResult;
import io.tallystick.iso8583.Dialect;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** What a router requires of its acceptor. Methods are called on any thread, and never block. */
public interface RouterHost {
  /**
   * A place for a reservation.
   *
   * @param code {@code APPROVED}, or why there is none
   * @param isNearLimit other acceptors may have taken the rest of the issuer's limit
   * @param ended to be told once whether the reservation has settled
   */
  record Admission(ResponseCode code, boolean isNearLimit, Consumer<Boolean> ended) {
    /** One that has taken no place. */
    public static Admission of(ResponseCode code) {
      return new Admission(code, false, hasSettled -> {});
    }

    boolean isGranted() {
      return code == ResponseCode.APPROVED;
    }
  }

  /** Calls may overtake each other, and a chain whose call has failed may still settle. */
  CompletableFuture<List<RowResult>> submit(List<Posting> chain);

  /** Runs a query on a thread that may wait for the ledger. */
  <T> CompletableFuture<T> read(Function<Ledger, T> query);

  CompletableFuture<RoutedAuthorisation> log(RouteKey key);

  /** The issuer of a card whose range is routed now. */
  Optional<String> routedIssuer(CardRequest request);

  /** The members with a routed range, except those that have left. */
  Set<String> routedIssuers();

  /** Whether the operator has confirmed that an issuer's host takes forwarded messages. */
  boolean hasSwitched(String issuer);

  /** Those of an issuer's links. */
  List<Dialect> dialects(String issuer);

  /** Checks a message against the tables, the issuer's limit and the acquirer's share of holds. */
  Admission admit(CardRequest request, String issuer);

  /** Reads whether an amount fits an issuer's {@code stop_at} beside its holds as of a time. */
  CompletableFuture<Boolean> isWithinLimit(String issuer, String currency, long amount, long atNs);

  /** Checks an original credit against the tables, and its acquirer's limit and share of holds. */
  CompletableFuture<Admission> admitCredit(CardRequest request, String issuer);

  /** Reads whether a credit fits its acquirer's limit beside the reservations as of a time. */
  CompletableFuture<Boolean> isCreditWithinLimit(CardRequest request, long atNs);

  /** Counts a settled change of an issuer's reservations, in minor units. */
  void reserved(String issuer, String currency, long change);

  HoldTerms terms(Acceptance acceptance);

  Instant now();

  /** Returns an action that cancels the task. */
  Runnable after(Duration delay, Runnable task);

  void alarm(String code, String text);

  /** Work in the background has failed, and will be repeated. */
  void failure(Throwable thrown);

  void unmatchedReversal();
}
