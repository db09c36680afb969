package io.tallystick.nostro.message;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * One entry as a bank reports it.
 *
 * @param side of this entry, also where it reverses another one
 * @param amount minor units, 0 and more
 * @param isBooked false for pending and informational entries
 * @param isReversal whether it reverses an earlier entry of the other side
 * @param bookingDate on which the bank booked it; empty if not stated
 * @param valueDate empty if the bank does not state it
 * @param bankReference the account servicer's own ({@code AcctSvcrRef}; field 61, subfield 8; field
 *     20 of MT900 and MT910); empty for none
 * @param uetr of the payment; empty if not stated
 * @param references by which the entry may name a payment order or a member
 * @param counterparty the payer of a credit, the payee of a debit
 * @param text the remittance information, or else the bank's description
 * @param details the single payments of a batch, if their amounts add up to the entry's
 * @param identifiers every reference of the bank and of the payer, without free text; none of them
 *     is certain to be unique
 * @param endToEndId the payer's reference; empty if not stated
 * @param returnReason present if the entry returns a payment: a code such as {@code AC04}, or an
 *     empty text if the bank states none
 * @param supplement field 61, subfield 9; empty for none. It plays no part in telling entries apart
 */
public record BankEntry(
    Side side,
    long amount,
    boolean isBooked,
    boolean isReversal,
    Optional<LocalDate> bookingDate,
    Optional<LocalDate> valueDate,
    String bankReference,
    String uetr,
    List<String> references,
    Counterparty counterparty,
    String text,
    List<BankEntry> details,
    List<String> identifiers,
    String endToEndId,
    Optional<String> returnReason,
    String supplement) {
  public BankEntry {
    references = List.copyOf(references);
    details = List.copyOf(details);
    identifiers = List.copyOf(identifiers);
  }

  /** Returns a copy with a UETR that is known from elsewhere. */
  public BankEntry withUetr(String known) {
    return new BankEntry(
        side,
        amount,
        isBooked,
        isReversal,
        bookingDate,
        valueDate,
        bankReference,
        known,
        references,
        counterparty,
        text,
        details,
        identifiers,
        endToEndId,
        returnReason,
        supplement);
  }

  public boolean isReturn() {
    return returnReason.isPresent();
  }

  /** Minor units, negative for a debit. */
  public long signed() {
    return side.signed(amount);
  }
}
