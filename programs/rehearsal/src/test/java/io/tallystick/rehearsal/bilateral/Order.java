package io.tallystick.rehearsal.bilateral;

import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.LocalDate;

/** A pacs.009 as the bank has read it, and its fate. */
final class Order {
  enum State {
    RECEIVED,
    PAID,
    REJECTED,
    RETURNED
  }

  final String payer;
  final String payee;
  final String payeeAccount;
  final BankBooking.Names names;

  /** The payer's own. The end-to-end id can recur. */
  final String reference;

  final Currency currency;

  /** Minor units. */
  final long amount;

  final LocalDate date;
  final boolean isPossibleDuplicate;
  State state = State.RECEIVED;

  /** The time of the payer's ledger at which the bank last ignored a copy; 0 if it never has. */
  long copiedNs;

  Order(String xml) {
    payer = World.find(xml, "(?s)<Dbtr>.*?<BICFI>(.)");
    payee = World.find(xml, "(?s)<Cdtr>.*?<BICFI>(.)");
    payeeAccount = World.find(xml, "(?s)<CdtrAcct>.*?<Id>(\\w+)<");
    names =
        new BankBooking.Names(
            element(xml, "MsgId"), element(xml, "EndToEndId"), element(xml, "UETR"));
    reference = element(xml, "Ustrd");
    currency = Currency.valueOf(World.find(xml, "IntrBkSttlmAmt Ccy=\"(\\w+)"));
    amount = currency.minor(element(xml, "IntrBkSttlmAmt"));
    date = LocalDate.parse(element(xml, "IntrBkSttlmDt"));
    isPossibleDuplicate = element(xml, "PssblDplct").equals("true");
  }

  private static String element(String xml, String name) {
    return World.find(xml, '<' + name + "(?: [^>]*)?>([^<]*)");
  }

  /** Whether the bank has paid it for good, or may still do so. */
  boolean stands() {
    return state == State.RECEIVED || state == State.PAID;
  }

  /** Its name in the desk's commands. */
  String payOut() {
    return payee + '/' + currency + '/' + reference;
  }

  @Override
  public String toString() {
    return "%s's order %s of %s for %s".formatted(payer, payOut(), currency.decimal(amount), date);
  }
}
