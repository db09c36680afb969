package io.tallystick.rehearsal;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A payment order as the bank has read it from its file, and its fate. */
final class BankOrder {
  /** What the bank has done with it. */
  enum State {
    RECEIVED,
    PAID,
    REJECTED,
    RETURNED
  }

  final String instruction;
  final String uetr;
  final String reference;
  final String currency;
  final String payingAccount;

  /** The member; empty for the return of a stranger's money. */
  final String payee;

  /** Minor units. */
  final long amount;

  /** When the program booked it, to the second. */
  final Instant created;

  final LocalDate settlementDay;
  State state = State.RECEIVED;

  /** When the program could first know that the bank will not pay. */
  Instant rejectionReported = Instant.MAX;

  BankOrder(Path file) {
    String xml = World.read(file);
    instruction = element(xml, "MsgId");
    uetr = element(xml, "UETR");
    reference = element(xml, "EndToEndId");
    currency = first(xml, "IntrBkSttlmAmt Ccy=\"(\\w+)");
    payingAccount = first(xml, "(?s)<DbtrAcct>.*?<Id>(\\w+)<");
    // An advice names its payee, and an order has its account.
    payee = first(xml, "(?s)<Cdtr>.*?>(?:Bank |ACCOUNT)([A-Z]+)");
    amount = Scheme.minorUnits(element(xml, "IntrBkSttlmAmt"));
    created = OffsetDateTime.parse(element(xml, "CreDtTm")).toInstant();
    settlementDay = LocalDate.parse(element(xml, "IntrBkSttlmDt"));
  }

  private static String element(String xml, String name) {
    return first(xml, '<' + name + "(?: [^>]*)?>([^<]*)");
  }

  private static String first(String xml, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(xml);
    return matcher.find() ? matcher.group(1) : "";
  }

  /** Its name in the programs' commands. */
  String payOut() {
    return payee + '/' + currency + '/' + reference;
  }

  @Override
  public String toString() {
    return "the order " + payOut() + " of " + Scheme.decimal(amount);
  }
}
