package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import java.util.List;

/**
 * The effect of a {@link RouteStep} on its authorisation. A component {@code request} is the number
 * of the step that received the message concerned. Amounts are in minor units.
 */
public sealed interface Change {
  /** Its name and components, as they are stored. */
  List<Object> fields();

  String text();

  /**
   * A request is about to be forwarded, or an advice is accepted.
   *
   * @param refusal the response code if the switch itself declines the request; otherwise empty. An
   *     advice with one is accepted, but raises no reservation
   * @param holdSeconds like the tolerance, it counts only in the first step
   * @param extraSeconds by which its acceptor waits longer than with the default time-out
   */
  record Received(
      RoutedMessage message,
      String refusal,
      int holdSeconds,
      int tolerancePpm,
      Way way,
      int extraSeconds,
      Details details)
      implements Change {
    /** With the defaults of a note that lacks the last three fields. */
    public Received(RoutedMessage message, String refusal, int holdSeconds, int tolerancePpm) {
      this(message, refusal, holdSeconds, tolerancePpm, Way.REBUILT, 0, Details.NONE);
    }

    static Received read(Fields in) {
      RoutedMessage message = RoutedMessage.read(in);
      String refusal = in.text(2);
      int holdSeconds = in.count();
      int tolerancePpm = in.count();
      return in.hasMore()
          ? new Received(
              message,
              refusal,
              holdSeconds,
              tolerancePpm,
              in.constant(Way.class),
              in.count(),
              Details.read(in))
          : new Received(message, refusal, holdSeconds, tolerancePpm);
    }

    /** Whether it may have gone to the issuer for a decision. */
    public boolean isForwarded() {
      return refusal.isEmpty() && !message.type().isAdvice();
    }

    @Override
    public List<Object> fields() {
      List<Object> rest =
          way.hasSteps() || extraSeconds > 0
              ? List.of(way, extraSeconds, details.fields())
              : List.of();
      return List.of("received", message.fields(), refusal, holdSeconds, tolerancePpm, rest);
    }

    @Override
    public String text() {
      return message.text()
          + (refusal.isEmpty() || message.type().isAdvice()
              ? ", routed to " + message.issuer()
              : ", declined by the switch with " + refusal);
    }
  }

  /** How a request ended. */
  enum Outcome {
    APPROVED,
    DECLINED,
    /** The switch stopped waiting for the answer. */
    TIMED_OUT,
    /** The issuer approved something that was not requested. */
    INVALID,
    /** Its reservation exceeded {@code stop_at}. Another copy may have reached the issuer. */
    OVER_LIMIT
  }

  /**
   * The one decision on a forwarded request.
   *
   * @param response element 39 for the acquirer
   * @param copy the copy of the request that is about to get an approval
   * @param result the issuer's element 44, for the responses to repeats; empty for none
   */
  record Decided(
      int request,
      Outcome outcome,
      String response,
      String authorisationCode,
      long amount,
      int copy,
      String result)
      implements Change {
    /** The length of element 44 in ISO 8583. */
    public static final int RESULT_LENGTH_MAX = 25;

    public Decided(
        int request,
        Outcome outcome,
        String response,
        String authorisationCode,
        long amount,
        int copy) {
      this(request, outcome, response, authorisationCode, amount, copy, "");
    }

    public Decided withResult(String text) {
      return new Decided(request, outcome, response, authorisationCode, amount, copy, text);
    }

    /** The acquirer gets 91, and the issuer a reversal. */
    public static Decided failed(int request, Outcome outcome) {
      return new Decided(request, outcome, ResponseCode.LEDGER_UNAVAILABLE.digits(), "", 0, 0);
    }

    public static Decided overLimit(int request) {
      return new Decided(
          request, Outcome.OVER_LIMIT, ResponseCode.ISSUER_OVER_LIMIT.digits(), "", 0, 0);
    }

    public static Decided declined(int request, String response) {
      return new Decided(request, Outcome.DECLINED, response, "", 0, 0);
    }

    @Override
    public List<Object> fields() {
      return List.of(
          "decided",
          request,
          outcome,
          response,
          authorisationCode,
          amount,
          copy,
          Fields.optional(result));
    }

    @Override
    public String text() {
      return switch (outcome) {
        case APPROVED ->
            "The issuer approved with " + response + ", authorisation code " + authorisationCode;
        case DECLINED -> "The issuer declined with " + response;
        case TIMED_OUT -> "The issuer's answer was not recorded in time";
        case OVER_LIMIT -> "The switch declined, since the paying member's stop_at was exceeded";
        case INVALID -> "The issuer's approval does not fit the request";
      };
    }
  }

  /** A copy of an approved request keeps the approval, or gives it up. */
  record Copied(int request, CopyRecorded.Step step, int copy) implements Change {
    @Override
    public List<Object> fields() {
      return List.of("copied", request, step, copy);
    }

    @Override
    public String text() {
      return new CopyRecorded(step, 0).text();
    }
  }

  /** An approval arrived for a request that has ended otherwise. */
  record ApprovedLate(int request) implements Change {
    @Override
    public List<Object> fields() {
      return List.of("approved_late", request);
    }

    @Override
    public String text() {
      return "The issuer approved a request that had already ended";
    }
  }

  /**
   * The acquirer's reversal.
   *
   * @param total what remains of an increment; for any other message, of the authorisation
   * @param stan the reversal's own
   */
  record Reversed(int request, long total, String stan, Details details) implements Change {
    @Override
    public List<Object> fields() {
      return List.of("reversed", request, total, stan, details.fields());
    }

    @Override
    public String text() {
      return (total == 0 ? "Full reversal" : "Partial reversal")
          + (request == 0 ? "" : " of an increment");
    }
  }

  /** A presentment has cleared. The final one releases all that is still reserved. */
  record Presented(long amount, boolean isFinal) implements Change {
    @Override
    public List<Object> fields() {
      return List.of("presented", amount, isFinal);
    }

    @Override
    public String text() {
      return isFinal ? "Presented" : "Presented in part";
    }
  }

  /** Two people let the reservation expire early. The issuer is not informed. */
  record Released(String who) implements Change {
    @Override
    public List<Object> fields() {
      return List.of("released", who);
    }

    @Override
    public String text() {
      return "Release of the reservation, requested by " + who + ". The issuer gets no reversal";
    }
  }

  /** The message with this key belongs to another authorisation, as an increment does. */
  record Redirected(long networkId) implements Change {
    @Override
    public List<Object> fields() {
      // Fifteen decimal digits could pass for a card number.
      return List.of("redirected", Long.toString(networkId, Character.MAX_RADIX));
    }

    @Override
    public String text() {
      return "Continued in authorisation " + networkId;
    }
  }

  /** Takes the place of a request that has not arrived, so that it is never forwarded. */
  record Blocked(boolean isByAcquirer) implements Change {
    @Override
    public List<Object> fields() {
      return List.of("blocked", isByAcquirer);
    }

    @Override
    public String text() {
      return isByAcquirer
          ? "Reversed before its request arrived"
          : "The request was not recorded in time";
    }
  }
}
