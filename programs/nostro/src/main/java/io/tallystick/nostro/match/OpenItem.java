package io.tallystick.nostro.match;

import io.tallystick.nostro.message.Counterparty;
import java.time.LocalDate;

/**
 * Something that keeps a nostro account from being reconciled.
 *
 * @param name used in commands
 * @param amount minor units, negative for a debit
 * @param party the payer of a credit, the payee of a debit
 * @param text remittance information
 * @param what why it is open
 * @param member to whom it is booked or probably belongs; empty for none
 * @param isAlarm whether money may be lost or booked twice
 * @param disputed minor units that members would lose by its correction
 */
public record OpenItem(
    String name,
    ItemKind kind,
    LocalDate day,
    long amount,
    Counterparty party,
    String text,
    String what,
    String member,
    boolean isAlarm,
    long disputed) {

  /** For lists. A corrected day has no amount of its own, so it shows what is disputed. */
  public long shownAmount() {
    return amount == 0 ? disputed : amount;
  }

  /** The commands that end it. A debit has no payer to return it to. */
  public String commands() {
    if (kind == ItemKind.GAP && amount == 0) {
      return "import, or else assign or dismiss";
    }
    return kind == ItemKind.UNIDENTIFIED && amount < 0 ? "assign or match" : kind.commands();
  }

  /** Returns a copy with the party and text of the bank's entry. */
  public OpenItem with(Counterparty entryParty, String entryText) {
    return new OpenItem(
        name, kind, day, amount, entryParty, entryText, what, member, isAlarm, disputed);
  }

  /**
   * Returns a copy that names a member's disputed money.
   *
   * @param lost minor units
   * @param lostText the same with its currency
   */
  public OpenItem disputing(String loser, long lost, String lostText) {
    String more = "%s; %s of %s is disputed, and funds nothing".formatted(what, lostText, loser);
    return new OpenItem(
        name, kind, day, amount, party, text, more, loser, isAlarm, disputed + lost);
  }

  /** Whether it keeps a member's money from being used. */
  public boolean isDisputing() {
    return (kind == ItemKind.CONFLICT || kind == ItemKind.INCOMPLETE) && !member.isEmpty();
  }

  /** Returns a copy whose reference names a member. */
  public OpenItem naming(String named) {
    return new OpenItem(
        name, kind, day, amount, party, text, what + ", names " + named, named, isAlarm, disputed);
  }
}
