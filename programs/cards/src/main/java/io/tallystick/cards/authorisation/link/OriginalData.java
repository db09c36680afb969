package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Reads element 90, which names an earlier message by its STAN, its element 7 and its acquirer. */
final class OriginalData {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("MMddHHmmss", Locale.ROOT);
  private static final int TIME_FROM = 10;
  private static final int TIME_TO = 20;
  private static final int ACQUIRER_TO = 31;

  /** Every time zone is a multiple of this from UTC. */
  private static final int ZONE_STEP_SECONDS = 15 * 60;

  private final ReceivedMessage message;
  private final LocalDate today;

  OriginalData(ReceivedMessage message, LocalDate today) {
    this.message = message;
    this.today = today;
  }

  /**
   * What a message says of its original.
   *
   * @param own the message's key
   * @param isOwnBin whether the sender has a BIN. Naming another member's could block its requests
   */
  CardRequest.Original read(MessageKey own, OptionalLong amount, Predicate<String> isOwnBin) {
    long networkId = RequestRules.networkId(message);
    String stan = RequestRules.originalStan(message);
    Optional<LocalDateTime> sent =
        stan.isEmpty() || message.number(Elements.ORIGINAL, TIME_TO, ACQUIRER_TO) < 0
            ? Optional.empty()
            : time(message.text(Elements.ORIGINAL).substring(TIME_FROM, TIME_TO));
    Optional<String> bin = sent.map(any -> bin(own.bin())).filter(isOwnBin);
    if (bin.isEmpty()) {
      return new CardRequest.Original(networkId, stan, amount, "", Optional.empty());
    }
    String day = MessageKey.day(MonthDay.from(sent.get().plusSeconds(zoneSeconds())), today);
    return new CardRequest.Original(
        networkId,
        stan,
        amount,
        CardRequest.transmission(
            message.text(Elements.ORIGINAL).substring(TIME_FROM, TIME_TO), bin.get()),
        Optional.of(new MessageKey(own.token(), bin.get(), own.rrn(), own.terminal(), stan, day)));
  }

  /** The acquirer is padded with zeros; only zeros stand for the message's own. */
  private String bin(String own) {
    long named = message.number(Elements.ORIGINAL, TIME_TO, ACQUIRER_TO);
    return named == 0 || named == Long.parseLong(own) ? own : Long.toString(named);
  }

  /** The terminal's offset from the time of element 7; 0 if the message does not show it. */
  private long zoneSeconds() {
    Optional<LocalDateTime> local =
        time(message.text(Elements.LOCAL_DATE) + message.text(Elements.LOCAL_TIME));
    return time(message.text(Elements.TRANSMITTED))
        .flatMap(sent -> local.map(at -> Duration.between(sent, at).toSeconds()))
        .map(seconds -> Math.round((double) seconds / ZONE_STEP_SECONDS) * ZONE_STEP_SECONDS)
        .filter(seconds -> Math.abs(seconds) <= ZoneOffset.MAX.getTotalSeconds())
        .orElse(0L);
  }

  /** Parses MMDDhhmmss; empty if that is no time, as with zeros. */
  private Optional<LocalDateTime> time(String digits) {
    try {
      TemporalAccessor parsed = TIME.parse(digits);
      MonthDay day = MonthDay.from(parsed);
      return Optional.of(
          day.atYear(MessageKey.nearestYear(day, today)).atTime(LocalTime.from(parsed)));
    } catch (DateTimeException noTime) {
      return Optional.empty();
    }
  }
}
