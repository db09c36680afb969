package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Details;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.event.route.Way;
import io.tallystick.iso8583.CopiedElements;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The elements of an acquirer's message that travel on. They stay in memory until it is decided.
 */
public final class Payload {
  /** The PIN block, keys and MACs concern one link. The switch writes 63, 90 and 95. */
  private static final Set<Integer> NEVER_COPIED = Set.of(52, 53, 63, 64, 90, 95, 96, 128);

  private static final Pattern DIGITS = Pattern.compile("[0-9]+");
  private static final Pattern SIGNED = Pattern.compile("[CD][0-9]+");

  /** Each amount in element 54 has an account, a type, a currency, a sign and 12 digits. */
  private static final Pattern CASHBACK = Pattern.compile("(?:.{20})*?..40.{4}([0-9]{12})");

  /** The start of element 22. */
  private static final String CREDENTIAL_ON_FILE = "10";

  /** A value of element 25. */
  private static final String MAIL_ORDER_OR_RECURRING = "08";

  private final CopiedElements elements;
  private final Dialect dialect;
  private final boolean hasPin;
  private final String response;
  private final OptionalInt keptFault;

  /**
   * Copies from a message that is well-formed for a routed card.
   *
   * @param keptFault the element for which it is refused if its card turns out to be kept
   */
  public Payload(ReceivedMessage message, OptionalInt keptFault) {
    elements = CopiedElements.of(message, Payload::travels);
    dialect = message.dialect();
    hasPin = message.has(Elements.PIN_BLOCK);
    response = message.text(Elements.RESPONSE_CODE);
    this.keptFault = keptFault;
  }

  static boolean travels(int element) {
    return !NEVER_COPIED.contains(element);
  }

  /** The format error of a request that a link of one of these dialects cannot carry. */
  Optional<CardResponse> refusal(List<Dialect> receivers) {
    List<Integer> faults = new ArrayList<>();
    for (Dialect receiver : receivers) {
      faults.addAll(elements.lostIn(receiver));
      if (elements.has(receiver.stepElement())) {
        faults.add(receiver.stepElement());
      }
    }
    return faults.stream().findFirst().map(this::formatError);
  }

  /** The format error by the rules of kept cards. */
  Optional<CardResponse> keptRefusal() {
    return keptFault.stream().mapToObj(this::formatError).findFirst();
  }

  private CardResponse formatError(int element) {
    return CardResponse.formatError(dialect.renumbered(element));
  }

  boolean isOriginalCredit() {
    return RoutedMessage.isOriginalCredit(text(Elements.PROCESSING_CODE));
  }

  /** Whether element 48 begins with the word {@code PA}. The rest never becomes a string. */
  boolean allowsPartial() {
    byte[] data = elements.bytes(Elements.PRIVATE_DATA);
    return data.length >= 2
        && data[0] == 'P'
        && data[1] == 'A'
        && (data.length == 2 || !Character.isLetter(Byte.toUnsignedInt(data[2])));
  }

  /**
   * Whether it is marked as paid with a stored card, and is no pre-authorisation. Visa and
   * Mastercard mark subscriptions in private elements too, but each in its own.
   */
  boolean isPaidWithStoredCard() {
    String condition = text(Elements.CONDITION_CODE);
    return (text(Elements.ENTRY_MODE).startsWith(CREDENTIAL_ON_FILE)
            || condition.equals(MAIL_ORDER_OR_RECURRING))
        && !ProcessingCode.isPreAuthorisation(text(Elements.PROCESSING_CODE), condition);
  }

  /** In minor units; empty unless element 54 states it. */
  OptionalLong cashback() {
    Matcher found = CASHBACK.matcher(text(Elements.ADDITIONAL_AMOUNTS));
    return found.lookingAt()
        ? OptionalLong.of(Long.parseLong(found.group(1)))
        : OptionalLong.empty();
  }

  /** A malformed element is left out, since it must not stop an advice or a reversal. */
  Details details(Way way) {
    return way.hasSteps()
        ? new Details(
            IssuerAnswer.isResponseCode(response) ? response : "",
            valid(Elements.ACQUIRER_COUNTRY, DIGITS),
            valid(Elements.CARD_SEQUENCE, DIGITS),
            valid(Elements.CONDITION_CODE, DIGITS),
            valid(Elements.FEE, SIGNED))
        : Details.NONE;
  }

  private String valid(int element, Pattern form) {
    return form.matcher(text(element)).matches() ? text(element) : "";
  }

  boolean hasPin() {
    return hasPin;
  }

  byte[] cardNumber() {
    return elements.bytes(Elements.CARD_NUMBER);
  }

  void copyTo(MessageDraft draft) {
    elements.copyTo(draft, element -> true);
  }

  /** The part of a request or an advice that is stored. */
  RoutedMessage stored(CardRequest request, Id id, String issuer) {
    MessageKey key = request.key();
    return new RoutedMessage(
        id,
        request.type(),
        issuer,
        request.kind(),
        request.amount(),
        request.currency(),
        request.authorisationCode().strip(),
        adviceResponse(request.type()),
        new RoutedMessage.Origin(key.bin(), key.stan(), text(Elements.TRANSMITTED), key.rrn()),
        new RoutedMessage.PointOfSale(
            text(Elements.PROCESSING_CODE),
            text(Elements.LOCAL_TIME),
            text(Elements.LOCAL_DATE),
            text(Elements.MCC),
            text(Elements.ENTRY_MODE),
            key.terminal(),
            request.acceptance().merchant(),
            request.acceptance().name()));
  }

  private String adviceResponse(MessageType type) {
    if (type.isAdvice() && IssuerAnswer.isResponseCode(response)) {
      return response;
    }
    return type == MessageType.DECLINE_ADVICE ? ResponseCode.ISSUER_OVER_LIMIT.digits() : "";
  }

  private String text(int element) {
    return elements.text(element);
  }

  void erase() {
    elements.erase();
  }
}
