package io.tallystick.fx.formats.swift;

import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes a bank's confirmation of its own side of a trade. Pure. */
public final class Mt300Writer {
  private static final int RATE_DIGITS_MAX = 11;
  private static final int COMMON_DIGITS = 4;
  private static final int LEI_CHARS = 20;
  private static final int NAMESPACE_CHARS_MAX = 30;
  private static final int IDENTIFIER_CHARS_MAX = 32;

  /** SWIFT sorts letters before digits. */
  private static final Comparator<String> ALPHABETICAL =
      Comparator.comparing(code -> code.replaceAll("[0-9]", "~$0"));

  /** Field 22A. */
  public enum Function {
    NEWT,
    AMND,
    CANC
  }

  /**
   * @param relatedReference of the message that is amended or cancelled; empty for NEWT
   * @param trade the sender's side
   * @param boughtScale decimal places of the currency that the sender receives
   * @param sender where the sender receives what it buys
   * @param receiver where the counterparty receives what the sender sells
   */
  public record Confirmation(
      Function function,
      String reference,
      String relatedReference,
      Trade trade,
      int boughtScale,
      int soldScale,
      Party sender,
      Party receiver,
      boolean isNetted,
      boolean isPossibleDuplicate) {}

  private Mt300Writer() {}

  /**
   * The whole FIN message. Fails with {@code value_invalid} if an amount or the rate has too many
   * digits before the comma.
   */
  public static String write(Confirmation confirmation) {
    return write(confirmation, SettlementSystem.HERE);
  }

  /** The same for a trade that may settle elsewhere, in which case no agent of ours is named. */
  public static String write(Confirmation confirmation, SettlementSystem system) {
    Trade trade = confirmation.trade;
    BigDecimal bought = BigDecimal.valueOf(trade.receivedAmount(), confirmation.boughtScale);
    BigDecimal sold = BigDecimal.valueOf(trade.paidAmount(), confirmation.soldScale);
    BigDecimal rate =
        rate(trade, bought, sold)
            .orElseThrow(
                () ->
                    Mt300.refused(
                        ProgramError.VALUE_INVALID.code(),
                        "36",
                        trade.terms().rate().toPlainString(),
                        "SWIFT allows a rate 11 digits"));
    String sender = confirmation.sender.bic();
    String receiver = confirmation.receiver.bic();

    FinText text = new FinText("300", sender, receiver);
    text.field("15A", "").field("20", FinText.reference(confirmation.reference));
    if (confirmation.function != Function.NEWT) {
      text.field("21", FinText.reference(confirmation.relatedReference));
    }
    text.field("22A", confirmation.function.name())
        .field("22C", commonReference(sender, receiver, rate))
        .field("82A", sender)
        .field("87A", receiver)
        .field("15B", "")
        .field("30T", FinText.date(trade.terms().tradeDate()))
        .field("30V", FinText.date(trade.terms().valueDate()))
        .field("36", FinText.number(rate))
        .field("32B", FinText.amount("32B", trade.receivedCurrency(), bought));
    addAgent(text, confirmation.sender, confirmation.isNetted, system);
    text.field("33B", FinText.amount("33B", trade.paidCurrency(), sold));
    addAgent(text, confirmation.receiver, confirmation.isNetted, system);
    addReferences(text, trade.references());
    return text.end(confirmation.isPossibleDuplicate);
  }

  /** A stated rate that only just fits may not fit once it is rounded. The amounts' ratio does. */
  private static Optional<BigDecimal> rate(Trade trade, BigDecimal bought, BigDecimal sold) {
    BigDecimal base = trade.side() == Side.BUY ? bought : sold;
    BigDecimal quote = trade.side() == Side.BUY ? sold : bought;
    return Stream.of(trade.terms().rate(), quote.divide(base, MathContext.DECIMAL128))
        .filter(rate -> wholeDigits(rate) <= RATE_DIGITS_MAX)
        .map(rate -> rate.setScale(RATE_DIGITS_MAX - wholeDigits(rate), RoundingMode.HALF_UP))
        .map(BigDecimal::stripTrailingZeros)
        .filter(rate -> rate.signum() > 0 && wholeDigits(rate) <= RATE_DIGITS_MAX)
        .filter(rate -> CaptureChecks.fitRate(base, quote, rate))
        .findFirst();
  }

  private static int wholeDigits(BigDecimal number) {
    return Math.max(1, number.precision() - number.scale());
  }

  /** Field 22C of a trade's confirmations; empty if they cannot state its rate. */
  public static Optional<String> commonReference(
      Trade trade, Scales scales, String oneBic, String otherBic) {
    BigDecimal bought =
        BigDecimal.valueOf(trade.receivedAmount(), scales.of(trade.receivedCurrency()));
    BigDecimal sold = BigDecimal.valueOf(trade.paidAmount(), scales.of(trade.paidCurrency()));
    return rate(trade, bought, sold).map(rate -> commonReference(oneBic, otherBic, rate));
  }

  /** The bank and location codes in order, around the rate's last four digits before its zeros. */
  private static String commonReference(String oneBic, String otherBic, BigDecimal rate) {
    List<String> codes =
        Stream.of(oneBic, otherBic)
            .map(bic -> bic.substring(0, 4) + bic.substring(6, 8))
            .sorted(ALPHABETICAL)
            .toList();
    String digits = "0".repeat(COMMON_DIGITS) + rate.unscaledValue();
    return codes.get(0) + digits.substring(digits.length() - COMMON_DIGITS) + codes.get(1);
  }

  private static void addAgent(
      FinText text, Party payee, boolean isNetted, SettlementSystem system) {
    if (system == SettlementSystem.CLS) {
      text.field("57A", "CLSBUS33");
    } else if (system.isElsewhere()) {
      text.field("57J", "/NOSI/NONE");
    } else if (isNetted || payee.agent().isEmpty()) {
      text.field("57J", isNetted ? "/NOSI/NETS" : "/NOSI/SSIS");
    } else {
      String account =
          FinText.isAccount(payee.account()) ? '/' + payee.account() + FinText.LINE_END : "";
      text.field("57A", account + FinText.bic(payee.agent()));
    }
  }

  /** A reference that does not fit is left out: a shortened one would contradict the original. */
  private static void addReferences(FinText text, References references) {
    if (FinText.isReference(references.brokerReference())) {
      text.field("15C", "").field("21G", references.brokerReference());
    }
    String uti = references.uti();
    int split =
        uti.length() > LEI_CHARS
            ? Math.max(LEI_CHARS, uti.length() - IDENTIFIER_CHARS_MAX)
            : uti.length() / 2;
    String namespace = uti.substring(0, split);
    String identifier = uti.substring(split);
    if (FinText.fits(namespace, NAMESPACE_CHARS_MAX)
        && FinText.fits(identifier, IDENTIFIER_CHARS_MAX)) {
      // The standard nests a UTI under a jurisdiction, which the desk does not know.
      text.field("15E", "").field("22L", "OTHR").field("22M", namespace).field("22N", identifier);
    }
  }
}
