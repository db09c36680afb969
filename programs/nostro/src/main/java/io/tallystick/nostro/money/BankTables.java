package io.tallystick.nostro.money;

import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.PayerRule;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.calendar.Calendars;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The current tables that concern settlement banks.
 *
 * @param nostros empty if the program works without bank files
 * @param members short names of all members
 * @param calendars as the table {@code holidays} corrects them
 * @param clock decides whether a statement is overdue while the ledger is idle, since the ledger's
 *     time is that of its newest transfer
 */
public record BankTables(
    List<Nostro> nostros,
    List<Instruction> instructions,
    Collection<String> members,
    Calendars calendars,
    InstantSource clock) {
  /** Is never ahead of the ledger, so only the ledger's time counts. */
  public static final InstantSource NO_CLOCK = InstantSource.fixed(Instant.EPOCH);

  /** Tables in which every weekday is a business day. */
  public BankTables(
      List<Nostro> nostros, List<Instruction> instructions, Collection<String> members) {
    this(nostros, instructions, members, new Calendars(List.of()), NO_CLOCK);
  }

  public BankTables withCalendars(Calendars other) {
    return new BankTables(nostros, instructions, members, other, clock);
  }

  public BankTables withClock(InstantSource other) {
    return new BankTables(nostros, instructions, members, calendars, other);
  }

  /** The nostro account of a statement or notice. */
  public Nostro ofAccount(String account, String currency) {
    for (Nostro nostro : nostros) {
      if (nostro.isAccount(account) && (currency.isEmpty() || nostro.currency().equals(currency))) {
        return nostro;
      }
    }
    throw BankError.NOSTRO_UNKNOWN.error(
        "no row of nostros has the account %s: state it there as the bank does, or load the file with the program that uses the account"
            .formatted(currency.isEmpty() ? account : account + " in " + currency));
  }

  /** The account from which members are paid in a currency; empty without bank files. */
  public Optional<Nostro> payingFrom(String currency, Use use) {
    return nostros.stream()
        .filter(nostro -> nostro.currency().equals(currency) && nostro.use() == use)
        .findFirst();
  }

  /** Settlement instructions of a member. Fails before money moves if there are none. */
  public Instruction instruction(String member, String currency) {
    return findInstruction(member, currency)
        .orElseThrow(
            () ->
                BankError.SETTLEMENT_INSTRUCTION_MISSING.error(
                    "settlement-instructions has no row for %s in %s: without BIC and account no bank could pay it"
                        .formatted(member, currency)));
  }

  public Optional<Instruction> findInstruction(String member, String currency) {
    return instructions.stream()
        .filter(one -> one.member().equals(member) && one.currency().equals(currency))
        .findFirst();
  }

  /** Finds the members that pay in a currency. */
  public PayerRule payers(String currency) {
    return new PayerRule(
        instructions.stream().filter(one -> one.currency().equals(currency)).toList(), members);
  }

  /**
   * Whether the bank of an account books on a day. Without a calendar for the currency or year, it
   * books on weekdays, apart from stated days.
   */
  public boolean isBusinessDay(Nostro nostro, LocalDate day) {
    return calendars.businessDayFrom(nostro.currency(), day).equals(day);
  }

  /** By when a business day's statement arrives; empty if the account declares no schedule. */
  public Optional<ZonedDateTime> statementDue(Nostro nostro, LocalDate day) {
    LocalDate next = calendars.businessDayFrom(nostro.currency(), day.plusDays(1));
    return nostro.habits().due().map(time -> next.atTime(time).atZone(nostro.zone()));
  }
}
