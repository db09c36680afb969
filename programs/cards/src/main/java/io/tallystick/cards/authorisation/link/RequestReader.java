package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.scheme.card.Acceptance;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.file.CardNumbers;
import io.tallystick.cards.scheme.file.Entry;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Bins;
import io.tallystick.cards.scheme.table.LinkRow;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.Luhn;
import io.tallystick.iso8583.ReceivedMessage;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Turns a well-formed message into a request without the card number. Not thread-safe. */
final class RequestReader {
  private static final String PARTIAL_APPROVAL = "PA";

  /** A withdrawn currency may share its number with its successor. */
  private static final Map<Integer, List<String>> CURRENCIES =
      Currency.getAvailableCurrencies().stream()
          .collect(
              Collectors.groupingBy(
                  Currency::getNumericCode,
                  Collectors.mapping(Currency::getCurrencyCode, Collectors.toList())));

  private final CardTokens tokens;

  RequestReader(CardKeys keys) {
    this.tokens = new CardTokens(keys, first -> "");
  }

  /** The acquirer's row of {@code links} whose member has the BIN in element 32. */
  static Optional<LinkRow> acquirer(ReceivedMessage message, List<LinkRow> links, Bins bins) {
    return named(
        RequestRules.acquirerDigits(message),
        links.stream().filter(LinkRow::isAcquirer).toList(),
        bins);
  }

  /** The row, of any role, whose member has the BIN in these digits of element 32. */
  static Optional<LinkRow> named(String digits, List<LinkRow> links, Bins bins) {
    return bin(digits, links, bins).flatMap(bin -> owner(bin, links, bins));
  }

  /**
   * Element 32 without its padding; empty unless exactly one BIN fits. A BIN may itself begin with
   * zeros, so digits that name a member of the link as they are keep their zeros.
   */
  private static Optional<String> bin(String digits, List<LinkRow> links, Bins bins) {
    if (owner(digits, links, bins).isPresent()) {
      return Optional.of(digits);
    }
    List<String> fitting = new ArrayList<>();
    for (int length = BinRange.DIGITS_MIN; length <= BinRange.DIGITS_MAX; length++) {
      int padding = digits.length() - length;
      if (padding >= 0 && digits.startsWith("0".repeat(padding))) {
        String bin = digits.substring(padding);
        if (bins.find(bin).isPresent() || owner(bin, links, bins).isPresent()) {
          fitting.add(bin);
        }
      }
    }
    return fitting.size() == 1 ? Optional.of(fitting.get(0)) : Optional.empty();
  }

  private static Optional<LinkRow> owner(String bin, List<LinkRow> links, Bins bins) {
    if (bin.length() < BinRange.DIGITS_MIN || bin.length() > BinRange.DIGITS_MAX) {
      return Optional.empty();
    }
    String owner = bins.find(bin).map(BinRange::member).orElse("");
    // As in an ARN, six digits also stand for a longer BIN.
    Predicate<LinkRow> hasBin =
        owner.isEmpty() && bin.length() == BinRange.DIGITS_MIN
            ? link -> bins.acquires(link.member(), bin)
            : link -> link.member().equals(owner);
    return links.stream().filter(hasBin).findFirst();
  }

  CardRequest read(ReceivedMessage message, LinkRow link, Tables tables, LocalDate today) {
    SealedCard card = message.cardNumber(tokens::seal);
    MessageKey key =
        new MessageKey(
            card.token(),
            bin(RequestRules.acquirerDigits(message), List.of(link), tables.bins()).orElseThrow(),
            printable(message, Elements.RRN),
            printable(message, Elements.TERMINAL),
            message.text(Elements.STAN),
            MessageKey.day(RequestRules.localDate(message).orElseThrow(), today));
    Kind kind = RequestRules.kind(message).orElseThrow();
    MessageType type = type(message, kind);
    long remains =
        Math.max(0, message.number(Elements.REPLACEMENT_AMOUNTS, 0, RequestRules.AMOUNT_DIGITS));
    return new CardRequest(
        type,
        key,
        message.cardNumber(Luhn::holds) ? card.first() : "",
        tables.bins().isTooShort(card),
        link.member(),
        kind,
        type.isReversal() ? remains : RequestRules.amount(message),
        currency(message, tables.members().get(link.member())),
        type == MessageType.ADVICE || type.isReversal()
            ? printable(message, Elements.AUTHORISATION_CODE)
            : "",
        CardRequest.transmission(message.text(Elements.TRANSMITTED), key.bin()),
        new OriginalData(message, today)
            .read(
                key,
                type.isReversal() && !message.has(Elements.REPLACEMENT_AMOUNTS)
                    ? OptionalLong.of(RequestRules.amount(message))
                    : OptionalLong.empty(),
                bin -> owner(bin, List.of(link), tables.bins()).isPresent()),
        acceptance(message, link, tables.bins()),
        CardRequest.NEVER_WITHDRAWN);
  }

  private static MessageType type(ReceivedMessage message, Kind kind) {
    return switch (RequestRules.type(message)) {
      case RequestRules.ADVICE ->
          RequestRules.isDeclineAdvice(message) ? MessageType.DECLINE_ADVICE : MessageType.ADVICE;
      case RequestRules.REVERSAL -> MessageType.REVERSAL;
      case RequestRules.REVERSAL_ADVICE -> MessageType.REVERSAL_ADVICE;
      default -> {
        if (RequestRules.refersByNetworkId(message)) {
          yield MessageType.INCREMENT;
        }
        if (kind == Kind.REFUND || RequestRules.amount(message) == 0) {
          yield MessageType.CHECK;
        }
        boolean allowsPartial =
            message.text(Elements.PRIVATE_DATA).strip().equals(PARTIAL_APPROVAL);
        yield allowsPartial && kind == Kind.SALE ? MessageType.PARTIAL : MessageType.REQUEST;
      }
    };
  }

  private static String currency(ReceivedMessage message, Member acquirer) {
    List<String> codes =
        CURRENCIES.getOrDefault((int) message.number(Elements.CURRENCY), List.of(""));
    return codes.stream()
        .filter(acquirer.currencies()::contains)
        .findFirst()
        .orElse(Collections.min(codes));
  }

  private static Acceptance acceptance(ReceivedMessage message, LinkRow link, Bins bins) {
    return new Acceptance(
        (int) message.number(Elements.MCC),
        entry(message).map(WireNames::of).orElse(""),
        message.expiry(),
        merchant(printable(message, Elements.MERCHANT), bins),
        CardNumbers.maskAll(printable(message, Elements.MERCHANT_NAME).strip(), bins),
        message.text(Elements.PROCESSING_CODE),
        ProcessingCode.isPreAuthorisation(
            message.text(Elements.PROCESSING_CODE), message.text(Elements.CONDITION_CODE)),
        !link.isVerified() && (message.has(Elements.PIN_BLOCK) || message.has(Elements.CHIP_DATA)));
  }

  /** Most merchant ids are long numbers, so only one that is a whole card number is masked. */
  private static String merchant(String id, Bins bins) {
    String masked = CardNumbers.maskAll(id);
    if (masked.equals(id)) {
      return id;
    }
    String first = id.replaceAll("[^0-9]", "").substring(0, BinRange.DIGITS_MAX);
    return bins.find(first).isPresent() ? masked : id;
  }

  private static Optional<Entry> entry(ReceivedMessage message) {
    return switch ((int) message.number(Elements.ENTRY_MODE, 0, 2)) {
      case 5, 95 -> Optional.of(Entry.CHIP);
      case 7, 91 -> Optional.of(Entry.CONTACTLESS);
      case 2, 80, 90 -> Optional.of(Entry.SWIPE);
      case 10, 81 -> Optional.of(Entry.ECOM);
      case 1 -> Optional.of(Entry.MOTO);
      default -> Optional.empty();
    };
  }

  /** The ledger would refuse a whole request for one control character in a note. */
  private static String printable(ReceivedMessage message, int element) {
    char[] text = message.text(element).toCharArray();
    for (int at = 0; at < text.length; at++) {
      text[at] = Character.isISOControl(text[at]) ? ' ' : text[at];
    }
    return new String(text);
  }
}
