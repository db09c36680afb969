package io.tallystick.traffic.card;

import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.traffic.card.IssuerBook.Decision;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An issuer's host for tests. It approves every card, except for the test amounts: 900.51 gets the
 * response code 51, and so on up to 900.99. 900.10 is approved by half if the acquirer allows that,
 * and 900.68 is held but never answered. Thread-safe.
 */
public final class SimulatedIssuer {
  /** Messages that it remembers, to recognise their repeats and reversals. */
  public static final int MESSAGES_MAX = 200_000;

  /** Minor units. The next 99 amounts end with the response code that they get. */
  public static final long TEST_AMOUNTS = 90_000;

  private static final int CODES = 100;
  private static final String PARTIAL = "10";
  private static final String FORMAT_ERROR = "30";
  private static final String INSUFFICIENT_FUNDS = "51";
  private static final String UNANSWERED = "68";
  private static final Set<String> APPROVALS =
      Set.of(AcquirerLink.APPROVED, "08", PARTIAL, "11", "16", "87", "Y1", "Y3");
  private static final String DUPLICATE = "94";

  /** Transaction types from here on are credits and enquiries. */
  private static final int FIRST_CREDIT = 20;

  private static final int AUTHORISATION_CODES = 1_000_000;

  /** EMV tag 91, issuer authentication data. No real card accepts it. */
  private static final String CHIP_DATA = "91080123456789ABCDEF";

  private static final List<Integer> ECHOED =
      List.of(
          Elements.PROCESSING_CODE,
          Elements.AMOUNT,
          Elements.TRANSMITTED,
          Elements.STAN,
          Elements.ACQUIRER,
          Elements.RRN,
          Elements.TERMINAL,
          Elements.CURRENCY,
          Elements.NETWORK_ID);

  private static final List<Integer> REQUIRED =
      List.of(
          Elements.PROCESSING_CODE,
          Elements.TRANSMITTED,
          Elements.ACQUIRER,
          Elements.RRN,
          Elements.TERMINAL);

  /** A PIN block, security data and MACs belong to the acquirer's link. */
  private static final List<Integer> FORBIDDEN = List.of(Elements.PIN_BLOCK, 53, 64, 96, 128);

  /** With the card, what a bank compares to find duplicates. It trusts no id of the network. */
  private static final List<Integer> SALE =
      List.of(
          Elements.ACQUIRER,
          Elements.STAN,
          Elements.RRN,
          Elements.TERMINAL,
          Elements.LOCAL_DATE,
          Elements.LOCAL_TIME);

  /** A hash of each recent request's identity and amount, by its sale; oldest first. */
  private final Map<String, Integer> requests = new LinkedHashMap<>();

  private final IssuerBook book = new IssuerBook(MESSAGES_MAX);
  private final Predicate<String> lacksFunds;
  private final Consumer<Handled> log;

  /**
   * A message and its effect, in minor units.
   *
   * @param code empty if it got no response
   * @param held for its network id afterwards
   */
  public record Handled(
      int type, String networkId, long amount, Optional<String> code, long held) {}

  /**
   * An issuer without holds.
   *
   * @param lacksFunds selects the card numbers whose requests get 51
   */
  public SimulatedIssuer(Predicate<String> lacksFunds, Consumer<Handled> log) {
    this.lacksFunds = lacksFunds;
    this.log = log;
  }

  /** Applies a request, advice or reversal, and returns its response. */
  public synchronized Optional<MessageDraft> answer(ReceivedMessage message) {
    // The last digit marks a repeat.
    int type = message.type() - message.type() % 2;
    MessageDraft response = new MessageDraft(type + Management.TO_RESPONSE);
    for (int element : ECHOED) {
      if (message.has(element)) {
        response.set(element, message.text(element));
      }
    }
    if (message.has(stepElement(message))) {
      response.set(stepElement(message), message.text(stepElement(message)));
    }
    String code = apply(type, message, response);
    Optional<String> sent = code.equals(UNANSWERED) ? Optional.empty() : Optional.of(code);
    log.accept(
        new Handled(
            message.type(),
            message.text(Elements.NETWORK_ID),
            message.number(Elements.AMOUNT),
            sent,
            book.held(networkId(message))));
    return sent.map(digits -> response.set(Elements.RESPONSE_CODE, digits));
  }

  private String apply(int type, ReceivedMessage message, MessageDraft response) {
    if (message.fault().isPresent()
        || !message.isDigits(Elements.CARD_NUMBER)
        || !message.isDigits(Elements.AMOUNT)
        || networkId(message) < 0
        || message.number(Elements.STAN) < 0
        || step(message) < 0
        || !REQUIRED.stream().allMatch(message::has)
        || FORBIDDEN.stream().anyMatch(message::has)) {
      return FORMAT_ERROR;
    }
    return switch (type) {
      case 100 -> isDuplicate(message) ? DUPLICATE : request(message, response);
      case 120 -> advise(message);
      case 420 -> reverse(message);
      default -> FORMAT_ERROR;
    };
  }

  /** Whether the same sale has come before under another identity, or for another amount. */
  private boolean isDuplicate(ReceivedMessage request) {
    String sale =
        SALE.stream().map(request::text).collect(Collectors.joining("/"))
            + Arrays.hashCode(request.bytes(Elements.CARD_NUMBER));
    int content = Objects.hash(networkId(request), step(request), request.number(Elements.AMOUNT));
    if (requests.size() > MESSAGES_MAX) {
      requests.remove(requests.keySet().iterator().next());
    }
    return requests.computeIfAbsent(sale, any -> content) != content;
  }

  private String request(ReceivedMessage message, MessageDraft response) {
    Decision decision =
        book.request(
            networkId(message), step(message), message.has(Elements.ORIGINAL), decide(message));
    if (APPROVALS.contains(decision.code())) {
      response.set(Elements.AUTHORISATION_CODE, networkId(message) % AUTHORISATION_CODES);
    }
    if (decision.code().equals(PARTIAL)) {
      response.set(Elements.AMOUNT, decision.amount());
    }
    if (message.has(Elements.CHIP_DATA)) {
      response.set(Elements.CHIP_DATA, CHIP_DATA);
    }
    return decision.code();
  }

  private Decision decide(ReceivedMessage request) {
    long amount = debit(request);
    boolean isTest = amount / CODES == TEST_AMOUNTS / CODES;
    String code = isTest ? MessageDraft.digits(amount % CODES, 2) : AcquirerLink.APPROVED;
    String card = new String(request.bytes(Elements.CARD_NUMBER), StandardCharsets.US_ASCII);
    if (lacksFunds.test(card)
        || (code.equals(PARTIAL) && !request.text(Elements.PRIVATE_DATA).contains("PA"))) {
      return new Decision(INSUFFICIENT_FUNDS, 0);
    }
    if (code.equals(PARTIAL)) {
      return new Decision(code, amount / 2);
    }
    return new Decision(code, APPROVALS.contains(code) || code.equals(UNANSWERED) ? amount : 0);
  }

  private String advise(ReceivedMessage advice) {
    if (advice.text(Elements.RESPONSE_CODE).isBlank()
        || APPROVALS.contains(advice.text(Elements.RESPONSE_CODE))) {
      book.advise(networkId(advice), step(advice), debit(advice));
    }
    return AcquirerLink.APPROVED;
  }

  private String reverse(ReceivedMessage reversal) {
    // Element 90 begins with the original's type and trace number, element 95 with the new amount.
    long originalStep =
        reversal.has(stepElement(reversal))
            ? reversal.number(stepElement(reversal), 6, 12)
            : reversal.number(Elements.ORIGINAL, 4, 10);
    long remaining =
        reversal.has(Elements.REPLACEMENT_AMOUNTS)
            ? reversal.number(Elements.REPLACEMENT_AMOUNTS, 0, 12)
            : 0;
    if (!reversal.isDigits(Elements.ORIGINAL) || originalStep < 0 || remaining < 0) {
      return FORMAT_ERROR;
    }
    book.reverse(networkId(reversal), step(reversal), originalStep, remaining);
    return AcquirerLink.APPROVED;
  }

  private static long debit(ReceivedMessage message) {
    return message.number(Elements.PROCESSING_CODE, 0, 2) >= FIRST_CREDIT
        ? 0
        : message.number(Elements.AMOUNT);
  }

  private static long networkId(ReceivedMessage message) {
    return message.number(Elements.NETWORK_ID);
  }

  private static int stepElement(ReceivedMessage message) {
    return message.dialect().stepElement();
  }

  /** Tells the messages of an authorisation apart: the step, or else the trace number. */
  private static long step(ReceivedMessage message) {
    return message.has(stepElement(message))
        ? message.number(stepElement(message), 0, 6)
        : message.number(Elements.STAN);
  }

  /** Minor units by network id, of the holds that it remembers. Clearing does not end them. */
  public synchronized Map<Long, Long> openHolds() {
    return book.openHolds();
  }
}
