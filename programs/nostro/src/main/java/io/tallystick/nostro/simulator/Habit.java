package io.tallystick.nostro.simulator;

import java.util.EnumSet;
import java.util.Random;
import java.util.Set;

/** A way in which real banks differ from each other. */
public enum Habit {
  /** Every statement has the number 00000. */
  CONSTANT_NUMBER,
  /** The bank's references repeat after two entries. */
  REUSED_REFERENCES,
  /** Statements lack the bank's references. */
  LINES_WITHOUT_REFERENCES,
  NOTICES_WITHOUT_REFERENCES,
  /** A notice has a reference of its own, which the statement quotes beside another. */
  NOTICE_REFERENCES,
  MT_NOTICES,
  ISO_NOTICES,
  /** Some notices are never sent. */
  LOST_NOTICES,
  /** Without this habit, statements are MT940 only. */
  ISO_STATEMENTS,
  /** MT940 is sent beside camt.053. */
  BOTH_STATEMENTS,
  /** camt in version .02, which numbers the pages of the message. */
  VERSION_2,
  /** A statement has pages of two entries, each in a file. */
  PAGES,
  /** The pages of a camt.053 have no balances between them. */
  NO_INTERMEDIATE_BALANCES,
  /** A download may also cover the previous statement. */
  OVERLAPS,
  /** Files are sent twice. */
  REPEATS,
  ZIP_ARCHIVES,
  /** A batch lists only its first payment. */
  INCOMPLETE_BATCHES,
  /** Header lines stand in place of a statement's envelope. */
  HEADER_LINES,
  /** SOH before an MT file, and Ctrl-Z after it. */
  CONTROL_BYTES,
  CURRENCY_AFTER_ACCOUNT,
  NS_LINES,
  BLANK_ENTRY_DATES,
  /** Amounts such as {@code .6}. */
  SHORT_AMOUNTS,
  /** Field 86 with {@code ?20}; without this habit, it has code words. */
  SUBFIELDS,
  /** The party of field 86 stands in {@code /CNTP/}, not in {@code /ORDP/} or {@code /BENM/}. */
  CNTP,
  /** Answers name an order only by {@code OrgnlMsgId}, a status as that of the group. */
  ANSWERS_BY_MESSAGE,
  /** Answers name an order only by {@code EndToEndId} and amount. */
  ANSWERS_BY_REFERENCE;

  /** The habits of one bank: each with a chance of two in five. */
  public static Set<Habit> chosen(Random random) {
    Set<Habit> habits = EnumSet.noneOf(Habit.class);
    for (Habit habit : values()) {
      if (random.nextInt(5) < 2) {
        habits.add(habit);
      }
    }
    return habits;
  }
}
