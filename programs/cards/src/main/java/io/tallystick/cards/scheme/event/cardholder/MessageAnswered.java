package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.TransferRow;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message and its response, in the note of the transfer that takes {@linkplain MessageKey#id its
 * id}. That transfer has the same id in {@code user_data_128}, and the network id in {@code
 * user_data_64}.
 *
 * @param code {@link Code#HOLD} if it begins an authorisation, otherwise {@link Code#MESSAGE}
 * @param response that of a balancing hold also depends on the amount held
 * @param amount minor units; for a reversal, the new total of its original
 * @param change minor units by which an increment, completion or reversal changed the authorised
 *     amount
 * @param reference of a reversal that found its original: the id of the increment that it reverses,
 *     in hex, or else empty. Of any other message: its elements 7 and 32, which earlier releases
 *     left empty
 * @param merchant its id, a space, and its name
 * @param extras empty in the notes of releases up to 0.8
 */
public record MessageAnswered(
    int code,
    MessageType type,
    ResponseCode response,
    String token,
    String acquirer,
    String kind,
    long amount,
    String currency,
    long change,
    String reference,
    int tolerancePpm,
    String authorisationCode,
    String rrn,
    String stan,
    String terminal,
    String merchant,
    Optional<Extras> extras)
    implements Event {
  private static final int FIELDS = 15;
  private static final char SEPARATOR = '|';

  /** The merchant may contain the separator, but no ISO 8583 message can contain this mark. */
  private static final char EXTRAS_MARK = '‖';

  private static final Pattern EXTRAS = Pattern.compile("([0-9]{1,2})([yn])([0-9]{0,6})");

  /**
   * @param idLength the number of characters of {@code merchant} that are its id
   * @param processingCode element 3
   */
  public record Extras(int idLength, String processingCode, boolean isPreAuthorisation) {
    private static Extras parse(String text) {
      Matcher parts = EXTRAS.matcher(text);
      if (!parts.matches()) {
        throw new NoSuchElementException("malformed extras");
      }
      return new Extras(
          Integer.parseInt(parts.group(1)), parts.group(3), parts.group(2).equals("y"));
    }

    private String note() {
      return "" + EXTRAS_MARK + idLength + (isPreAuthorisation ? 'y' : 'n') + processingCode;
    }
  }

  /** Empty for other transfers, and for a malformed note: an acceptor's key can write any. */
  public static Optional<MessageAnswered> read(TransferRow row) {
    boolean endsHold = row instanceof Settled settled && settled.phase().endsHold();
    if (endsHold || (row.code() != Code.MESSAGE && row.code() != Code.HOLD)) {
      return Optional.empty();
    }
    String[] fields = row.note().split("\\|", FIELDS);
    try {
      return fields.length < FIELDS ? Optional.empty() : Optional.of(parse(row.code(), fields));
    } catch (NumberFormatException | NoSuchElementException malformed) {
      return Optional.empty();
    }
  }

  private static MessageAnswered parse(int code, String[] fields) {
    int mark = fields[14].indexOf(EXTRAS_MARK);
    return new MessageAnswered(
        code,
        MessageType.NAMES.find(fields[0]).orElseThrow(),
        ResponseCode.of(fields[1]).orElseThrow(),
        fields[2],
        fields[3],
        fields[4],
        Long.parseLong(fields[5]),
        fields[6],
        Long.parseLong(fields[7]),
        fields[8],
        Integer.parseInt(fields[9]),
        fields[10],
        fields[11],
        fields[12],
        fields[13],
        mark < 0 ? fields[14] : fields[14].substring(0, mark),
        mark < 0 ? Optional.empty() : Optional.of(Extras.parse(fields[14].substring(mark + 1))));
  }

  /** Element 42. Without extras, the merchant's first word is all that is known of it. */
  public String merchantId() {
    return extras
        .map(known -> merchant.substring(0, Math.min(known.idLength(), merchant.length())))
        .orElseGet(() -> merchant.split(" ", 2)[0]);
  }

  /** Whether its element 42 is this id, without padding. */
  public boolean hasMerchant(String id) {
    return extras.isPresent() ? merchantId().equals(id) : (merchant + ' ').startsWith(id + ' ');
  }

  /** Whether a transfer is a hold with a message. One that replaces another hold has none. */
  public static boolean isFirstHold(Settled row) {
    return row.phase().type() == Phase.Type.HOLD && !row.note().isEmpty();
  }

  /** A hold's message in UTF-8, for a cache that neither parses nor prints it. */
  public static byte[] bytes(Posting hold) {
    return hold.note().getBytes(StandardCharsets.UTF_8);
  }

  /** The same as the first hold of an authorisation. */
  public MessageAnswered holding(int tolerance) {
    return with(Code.HOLD, 0, reference, tolerance);
  }

  /** The same with its effect on the authorisation. */
  public MessageAnswered changing(long by, String increment) {
    return with(code, by, type.isReversal() ? increment : reference, 0);
  }

  private MessageAnswered with(int transferCode, long by, String named, int tolerance) {
    return new MessageAnswered(
        transferCode,
        type,
        response,
        token,
        acquirer,
        kind,
        amount,
        currency,
        by,
        named,
        tolerance,
        authorisationCode,
        rrn,
        stan,
        terminal,
        merchant,
        extras);
  }

  @Override
  public String note() {
    StringBuilder text = new StringBuilder(WireNames.of(type));
    for (Object field :
        List.<Object>of(
            response.digits(),
            token,
            acquirer,
            kind,
            amount,
            currency,
            change,
            reference,
            tolerancePpm,
            authorisationCode,
            rrn,
            stan,
            terminal)) {
      // No clearing record has the separator, so the replacement spoils no match.
      text.append(SEPARATOR).append(field.toString().replace(SEPARATOR, '¦'));
    }
    text.append(SEPARATOR).append(merchant);
    extras.ifPresent(known -> text.append(known.note()));
    return text.toString();
  }

  @Override
  public String text() {
    String money = Amounts.text(amount, currency);
    String what =
        switch (type) {
          case REQUEST -> "Authorisation request for " + money;
          case PARTIAL -> "Authorisation request for up to " + money;
          case ADVICE -> "Advice of " + money;
          case DECLINE_ADVICE -> "Advice of a decline of " + money;
          case CHECK -> "Card check";
          case INCREMENT -> "Increment of " + money;
          case REVERSAL, REVERSAL_ADVICE ->
              amount == 0 ? "Full reversal" : "Reversal to a total of " + money;
        };
    // Only the amount held shows whether a partial request was approved.
    return "%s from %s, RRN %s%s"
        .formatted(what, acquirer, rrn, response.isApproval() ? "" : ": " + response.text());
  }
}
