package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A well-formed message from an admitted acquirer, without the card number.
 *
 * @param first the card's first digits; empty if its number fails the Luhn check
 * @param isTooShort see {@code Bins.isTooShort}. Such a card begins no routed authorisation
 * @param acquirer the member
 * @param amount minor units; for a reversal, the new total of its original
 * @param currency three letters; empty if ISO 4217 lacks the number
 * @param authorisationCode of an advice or a reversal; otherwise empty
 * @param transmission elements 7 and 32, by which element 90 of a later message names this one
 * @param copy tells the copies of a request apart on the ledger, or {@link #NEVER_WITHDRAWN}
 */
public record CardRequest(
    MessageType type,
    MessageKey key,
    String first,
    boolean isTooShort,
    String acquirer,
    Kind kind,
    long amount,
    String currency,
    String authorisationCode,
    String transmission,
    Original original,
    Acceptance acceptance,
    int copy) {

  /** The number of every advice, and of requests that a release without numbers approved. */
  public static final int NEVER_WITHDRAWN = 0;

  /**
   * The message that an increment, a completion or a reversal refers to.
   *
   * @param networkId element 63; 0 for none
   * @param stan from element 90; empty if that is absent or has zeros
   * @param amount element 4 of a reversal without element 95, in minor units
   * @param transmission the time and acquirer in element 90; empty if they are unusable
   * @param key the original's key by all of element 90, if it has this message's RRN and terminal
   */
  public record Original(
      long networkId,
      String stan,
      OptionalLong amount,
      String transmission,
      Optional<MessageKey> key) {
    /** Whether element 90 does not contradict a stored message's time and acquirer. */
    public boolean mayBe(MessageAnswered message) {
      return transmission.isEmpty()
          || message.reference().isEmpty()
          || transmission.equals(message.reference());
    }
  }

  /** Joins elements 7 and 32. A word separates the parts, or they could pass Luhn. */
  public static String transmission(String time, String bin) {
    return time + "from" + bin;
  }

  /** Whether it is a refund, or a first request for an amount of 0. */
  public boolean holdsNothing() {
    return !kind.isDebit() || (amount == 0 && type != MessageType.INCREMENT);
  }

  /** Whether its hold has to end if it is not approved in time. Advices are repeated instead. */
  public boolean isWithdrawnIfLate() {
    return type.isRequest() && !holdsNothing();
  }

  /** This message with its response, before any effect on a hold. */
  MessageAnswered answered(ResponseCode response, String approvalCode) {
    return new MessageAnswered(
        Code.MESSAGE,
        type,
        response,
        key.token(),
        acquirer,
        WireNames.of(kind),
        amount,
        currency,
        0,
        transmission,
        0,
        approvalCode.strip(),
        key.rrn().strip(),
        key.stan(),
        key.terminal().strip(),
        (acceptance.merchant().strip() + ' ' + acceptance.name()).strip(),
        Optional.of(
            new MessageAnswered.Extras(
                acceptance.merchant().strip().length(),
                acceptance.processingCode(),
                acceptance.isPreAuthorisation())));
  }

  /** Whether it repeats the message that is stored under its key. */
  public boolean repeats(MessageAnswered stored) {
    // An advice was approved whatever it could hold, so its response fits no request.
    return amount == stored.amount()
        && (stored.type() != MessageType.ADVICE || type == MessageType.ADVICE)
        && (type == MessageType.INCREMENT) == (stored.type() == MessageType.INCREMENT)
        && currency.equals(stored.currency())
        && acquirer.equals(stored.acquirer())
        && WireNames.of(kind).equals(stored.kind());
  }

  public CardRequest as(MessageType other) {
    return new CardRequest(
        other,
        key,
        first,
        isTooShort,
        acquirer,
        kind,
        amount,
        currency,
        authorisationCode,
        transmission,
        original,
        acceptance,
        copy);
  }

  public CardRequest asCopy(int number) {
    return new CardRequest(
        type,
        key,
        first,
        isTooShort,
        acquirer,
        kind,
        amount,
        currency,
        authorisationCode,
        transmission,
        original,
        acceptance,
        number);
  }

  /** This completion in the place of the request that its element 90 names. */
  public CardRequest asOriginal(MessageKey request) {
    return new CardRequest(
        type,
        request,
        first,
        isTooShort,
        acquirer,
        kind,
        amount,
        currency,
        authorisationCode,
        original.transmission(),
        original,
        acceptance,
        copy);
  }

  /** The same without its token, from which its id and its network id then do not derive either. */
  public CardRequest withoutCard() {
    MessageKey blank =
        new MessageKey("", key.bin(), key.rrn(), key.terminal(), key.stan(), key.day());
    return new CardRequest(
        type,
        blank,
        "",
        isTooShort,
        acquirer,
        kind,
        amount,
        currency,
        authorisationCode,
        transmission,
        original,
        acceptance,
        copy);
  }

  /** The advice that reverses all of this request. */
  CardRequest reversal() {
    return new CardRequest(
        MessageType.REVERSAL_ADVICE,
        key,
        first,
        isTooShort,
        acquirer,
        kind,
        0,
        currency,
        "",
        transmission,
        new Original(0, key.stan(), OptionalLong.empty(), transmission, Optional.of(key)),
        acceptance,
        copy);
  }
}
