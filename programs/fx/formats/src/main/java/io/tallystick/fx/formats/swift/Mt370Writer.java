package io.tallystick.fx.formats.swift;

import io.tallystick.base.Checks;
import io.tallystick.base.Digests;
import io.tallystick.fx.formats.swift.NetAdvice.Position;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes netting position advices. Pure. */
public final class Mt370Writer {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final int DIGEST_BYTES = 6;
  private static final int SHORT_COUNT_MAX = 999;
  private static final int COUNT_MAX = 999_999;

  private Mt370Writer() {}

  /**
   * One FIN message for each position, with the separator {@code $} between them. Fails with {@code
   * value_invalid} if an amount has more than 14 digits.
   */
  public static String write(NetAdvice advice, Instant preparedAt, boolean isPossibleDuplicate) {
    Checks.that(!advice.positions().isEmpty(), "an advice has a position");
    Checks.equal(
        advice.positions().stream().map(Position::currency).distinct().count(),
        advice.positions().size(),
        "currencies of an advice");
    return advice.positions().stream()
        .map(position -> message(advice, position, preparedAt).end(isPossibleDuplicate))
        .collect(Collectors.joining(FinText.LINE_END + '$' + FinText.LINE_END));
  }

  private static FinText message(NetAdvice advice, Position position, Instant preparedAt) {
    boolean isNew = advice.function() == NetAdvice.Function.NEW;
    String first = isNew ? advice.reference() : advice.relatedReference();
    FinText text =
        new FinText("370", advice.senderBic(), advice.receiverBic())
            .field("16R", "GENL")
            .field("20C", ":SEME//" + messageReference(advice.reference(), advice, position))
            .field("23G", advice.function().code)
            .field("98E", ":PREP//" + TIME.format(preparedAt) + "/00");
    if (!isNew) {
      text.field("16R", "LINK")
          .field("20C", ":PREV//" + messageReference(advice.relatedReference(), advice, position))
          .field("16S", "LINK");
    }
    text.field("95P", ":PTYA//" + advice.senderBic())
        .field("95P", ":PTYB//" + advice.receiverBic())
        .field("16S", "GENL")
        .field("16R", "NETPOS")
        .field("20C", ":NETT//" + (position.netting().isEmpty() ? first : position.netting()));

    int sign = position.amount().signum();
    String amount = FinText.amount("19A", position.currency(), position.amount().abs());
    text.field("19A", ":NETT//" + (sign < 0 ? "N" : "") + amount)
        .field("22H", ":RECP//" + (sign == 0 ? "NOPA" : sign < 0 ? "PAYO" : "RECE"))
        .field("98A", ":VALU//" + FinText.date(advice.valueDate()));
    addCount(text, position.trades());
    text.field("22F", ":TRAN//FOEX");
    if (sign != 0) {
      addPayee(text, position.payee());
    }
    return text.field("16S", "NETPOS");
  }

  /** Each message needs a reference of its own. The first has that of the advice. */
  private static String messageReference(String reference, NetAdvice advice, Position position) {
    byte[] bytes = FinText.reference(reference).getBytes(StandardCharsets.US_ASCII);
    return position.equals(advice.positions().get(0))
        ? reference
        : HexFormat.of().withUpperCase().formatHex(Digests.sha256().digest(bytes), 0, DIGEST_BYTES)
            + '-'
            + position.currency();
  }

  private static void addCount(FinText text, int trades) {
    if (trades > 0 && trades <= SHORT_COUNT_MAX) {
      text.field("99A", String.format(Locale.ROOT, ":TRAD//%03d", trades));
    } else if (trades > 0 && trades <= COUNT_MAX) {
      text.field("99C", String.format(Locale.ROOT, ":TRAD//%06d", trades));
    }
  }

  /** An account means nothing without its bank, so an unknown agent is the payee itself. */
  private static void addPayee(FinText text, Party payee) {
    if (payee.agent().isEmpty() && payee.account().isEmpty()) {
      return;
    }
    text.field("16R", "CSHPRTY")
        .field(
            "95P", ":ACCW//" + FinText.bic(payee.agent().isEmpty() ? payee.bic() : payee.agent()))
        .field("16S", "CSHPRTY")
        .field("16R", "CSHPRTY")
        .field("95P", ":BENM//" + FinText.bic(payee.bic()));
    if (FinText.isAccount(payee.account())) {
      text.field("97A", ":CASH//" + payee.account());
    }
    text.field("16S", "CSHPRTY");
  }
}
