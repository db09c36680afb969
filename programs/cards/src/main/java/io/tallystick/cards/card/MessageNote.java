package io.tallystick.cards.card;

import io.tallystick.cards.file.WireNames;
import io.tallystick.cards.ledger.Code;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Settled;
import java.util.List;
import java.util.Optional;

/**
 * A message and its response, in the note of the transfer that takes its id. That transfer has the
 * same id in {@code user_data_128}, and the network id in {@code user_data_64}.
 *
 * @param response that of a balancing hold also depends on the amount held
 * @param amount minor units, as in {@link CardRequest}
 * @param change minor units by which an increment, completion or reversal changed the authorised
 *     amount
 * @param reference of a reversal that found its original: the id of the increment that it reverses,
 *     in hex, or else empty. Of any other message: its {@link CardRequest#transmission}, which
 *     earlier releases left empty
 */
public record MessageNote(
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
    String merchant) {
  private static final int FIELDS = 15;
  private static final char SEPARATOR = '|';

  /** A message that changes no hold. */
  public static MessageNote of(
      CardRequest request, ResponseCode response, String authorisationCode) {
    Acceptance acceptance = request.acceptance();
    MessageKey key = request.key();
    return new MessageNote(
        request.type(),
        response,
        key.token(),
        request.acquirer(),
        WireNames.of(request.kind()),
        request.amount(),
        request.currency(),
        0,
        request.transmission(),
        0,
        authorisationCode.strip(),
        key.rrn().strip(),
        key.stan(),
        key.terminal().strip(),
        (acceptance.merchant().strip() + ' ' + acceptance.name()).strip());
  }

  /** The note of a transfer that has taken a message's id. */
  public static Optional<MessageNote> of(Settled row) {
    boolean isMessage = row.code() == Code.MESSAGE || row.phase().type() == Phase.Type.HOLD;
    String[] fields = row.note().split("\\|", FIELDS);
    if (!isMessage || fields.length < FIELDS) {
      return Optional.empty();
    }
    return Optional.of(
        new MessageNote(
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
            fields[14]));
  }

  /** The same with its effect on the authorisation. */
  MessageNote changing(long by, String increment, int tolerance) {
    return new MessageNote(
        type,
        response,
        token,
        acquirer,
        kind,
        amount,
        currency,
        by,
        type.isReversal() ? increment : reference,
        tolerance,
        authorisationCode,
        rrn,
        stan,
        terminal,
        merchant);
  }

  /** Whether a request with the same key repeats this message. */
  public boolean isRepeatedBy(CardRequest request) {
    // An advice was approved whatever it could hold, so its response fits no request.
    return amount == request.amount()
        && (type != MessageType.ADVICE || request.type() == MessageType.ADVICE)
        && (type == MessageType.INCREMENT) == (request.type() == MessageType.INCREMENT)
        && currency.equals(request.currency())
        && acquirer.equals(request.acquirer())
        && kind.equals(WireNames.of(request.kind()));
  }

  String text() {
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
    return text.append(SEPARATOR).append(merchant).toString();
  }
}
