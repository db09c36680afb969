package io.tallystick.nostro.order;

import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An order to pay a member from a nostro account. It contains everything for its file, so that a
 * repeat writes the same order even if the tables have changed.
 *
 * @param amount minor units, above 0
 * @param scale decimal places of the currency
 * @param reference the pay-out's own
 * @param payee the member's settlement instruction
 * @param nostro the account that is debited
 * @param creditor describes a payer whose credit is returned
 * @param format by which its file is written; a placed order keeps its bytes
 * @param quote the reference that the payee expects, such as Swift's common reference; empty if it
 *     is the pay-out's own. It recurs, so it identifies no order
 */
public record PaymentOrder(
    long amount,
    int scale,
    String reference,
    Instruction payee,
    Nostro nostro,
    Creditor creditor,
    int format,
    String quote) {
  /** Stands for the member if a credit is returned to its payer. Members' names are in capitals. */
  public static final String PAYER = "payer";

  /** Of notes that state no format, and may state no service. */
  public static final int FIRST_FORMAT = 1;

  private static final String SERVICE_OF_FIRST_FORMAT = "swift.cbprplus.04";

  /** Later formats change how an order is written, but not who pays what to whom. */
  private static final int FORMAT_OF_DIGESTS = 2;

  /** Names the account to debit in {@code SttlmAcct}. */
  private static final int FORMAT = 3;

  /** An order to pay a member. */
  public PaymentOrder(long amount, int scale, String reference, Instruction payee, Nostro nostro) {
    this(amount, scale, reference, payee, nostro, Creditor.BANK, FORMAT, "");
  }

  public PaymentOrder quoting(String expected) {
    return new PaymentOrder(amount, scale, reference, payee, nostro, creditor, format, expected);
  }

  /**
   * The part that its digest covers. Approvals, and the names by which a bank's debit is recognised
   * after a recovery, therefore outlast an upgrade.
   */
  public PaymentOrder identity() {
    return new PaymentOrder(
        amount, scale, reference, payee, nostro, creditor, Math.min(format, FORMAT_OF_DIGESTS), "");
  }

  boolean namesSettlementAccount() {
    return format > FORMAT_OF_DIGESTS;
  }

  public String endToEndId() {
    return quote.isEmpty() ? sentReference() : SwiftText.forField21(SwiftText.reference(quote));
  }

  public boolean isFirstFormat() {
    return format == FIRST_FORMAT;
  }

  /** The business service in its header. */
  public String service() {
    String usual = isFirstFormat() ? SERVICE_OF_FIRST_FORMAT : Nostro.USUAL_SERVICE;
    return nostro.service().isEmpty() ? usual : nostro.service();
  }

  /** Its reference as the bank receives it. */
  public String sentReference() {
    String sent = SwiftText.reference(reference);
    return isFirstFormat() ? sent : SwiftText.forField21(sent);
  }

  /** Whether it stands for a {@linkplain PayOut#advice pay-out without a nostro account}. */
  public boolean isAdvice() {
    return nostro.account().isEmpty();
  }

  /** Whether it returns an unidentified credit. */
  public boolean isToPayer() {
    return payee.member().equals(PAYER);
  }

  /** Returns a new order with the account's current row, which pays this creditor. */
  public PaymentOrder to(Creditor payer, Nostro account) {
    String service = account.service().isEmpty() ? Nostro.USUAL_SERVICE : account.service();
    return new PaymentOrder(
        amount, scale, reference, payee, account, payer.sentBy(service), FORMAT, quote);
  }

  /** The key of its pay-out: {@code MEMBER/CURRENCY/REFERENCE}. */
  public String payOut() {
    return payOut(payee.member(), payee.currency(), reference);
  }

  public static String payOut(String member, String currency, String reference) {
    return member + '/' + currency + '/' + reference;
  }

  /** Whether the key of a pay-out names a member other than this one. */
  public static boolean isToOtherMember(String payOut, String member) {
    return !payOut.startsWith(member + '/') && !payOut.startsWith(PAYER + '/');
  }

  /** Whether the party of a bank's entry is neither the payee nor ourselves. */
  public boolean isContradictedBy(Counterparty party) {
    if (!party.account().isEmpty()) {
      return !isSame(party.account(), payee.account())
          && !isSame(party.account(), nostro.account());
    }
    return party.bic().length() >= Nostro.BANK_LENGTH
        && Stream.of(
                payee.bic(), payee.agent(), payee.intermediary(), nostro.bic(), nostro.ownBic())
            .noneMatch(bic -> bic.regionMatches(true, 0, party.bic(), 0, Nostro.BANK_LENGTH));
  }

  /** Banks may state the domestic number within an IBAN, or put a bank code before it. */
  private static boolean isSame(String account, String other) {
    String one = number(account);
    String two = number(other);
    return one.contains(two) || two.contains(one);
  }

  private static String number(String account) {
    return account
        .substring(account.lastIndexOf('/') + 1)
        .toUpperCase(Locale.ROOT)
        .replaceAll("[^A-Z0-9]", "")
        .replaceFirst("^0+", "");
  }
}
