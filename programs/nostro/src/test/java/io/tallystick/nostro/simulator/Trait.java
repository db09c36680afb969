package io.tallystick.nostro.simulator;

import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** How a {@link SweptBank} differs from one that sends a numbered MT940 with references daily. */
public enum Trait {
  /** A statement for each settlement cycle. */
  CYCLES,
  /** Each statement repeats the day so far. */
  CUMULATIVE,
  /** Each statement repeats the previous cycle. */
  SLIDING,
  /** Each statement covers three days. */
  WINDOWS,
  /** Statements always end at any entry, instead of after a sweep. */
  CUT_ANYWHERE,
  /** MT statements come in files of two entries. */
  PAGES,
  /** A statement lists each day's entries by amount. */
  SORTED,
  /** A day's files arrive in any order. */
  SHUFFLED,
  NO_NUMBERS,
  NO_REFERENCES,
  /** References are 1, 2, 3 in every statement. */
  POSITIONS,
  /** An entry has a new reference in every file. */
  NEW_REFERENCES,
  /** Credits have a UETR, which only camt.053 shows. */
  UETRS,
  ONLY_CAMT,
  ALSO_CAMT,
  /** The camt.053 covers the whole day, whatever the other formats do. */
  DAILY_CAMT,
  /** Each statement is also sent as an MT950, which names no payers. */
  ALSO_MT950,
  /** The bank changes from MT940 to camt.053 after the first statement of its fourth day. */
  NEW_FORMAT,
  /** MT910 for most credits, and a cumulative MT942 for each cycle. */
  NOTICES,
  LOST,
  /** Lost files cannot be sent again. Statements end after a sweep, so gaps net to zero. */
  NO_RESEND,
  /** Some statements name a wrong payer, and are then sent again. */
  CORRECTED,
  /** A correction takes the next number. */
  RENUMBERED,
  /** Debits leave money in the account. */
  FUNDED,
  /** Some entries total two payments, which only camt.053 itemises. */
  BATCHES,
  /** Some credits have a later value date. */
  VALUE_DATES,
  /** Some credits have the previous day as their value date. */
  BACK_VALUES,
  NO_BOOKING_DATES,
  /** The bank is closed on Saturday and Sunday. */
  WEEKENDS,
  /** The days cross into January, when numbers restart at 1. */
  NEW_YEAR;

  private static final List<Trait> INDEPENDENT =
      List.of(
          NO_NUMBERS,
          PAGES,
          SHUFFLED,
          ALSO_CAMT,
          DAILY_CAMT,
          SORTED,
          CUT_ANYWHERE,
          LOST,
          CORRECTED,
          RENUMBERED,
          NOTICES,
          FUNDED,
          WEEKENDS);
  private static final List<Trait> RARE =
      List.of(UETRS, ONLY_CAMT, ALSO_MT950, BATCHES, VALUE_DATES, NO_BOOKING_DATES, NEW_YEAR);

  /** A random mixture. None is discarded: {@link SweptBank} names the events that it leaves out. */
  public static Set<Trait> mixed(Random random) {
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    Stream.of(CYCLES, CYCLES, CUMULATIVE, SLIDING, WINDOWS)
        .skip(random.nextInt(6))
        .findFirst()
        .ifPresent(traits::add);
    Stream.of(NO_REFERENCES, POSITIONS, NEW_REFERENCES)
        .skip(random.nextInt(5))
        .findFirst()
        .ifPresent(traits::add);
    INDEPENDENT.stream().filter(one -> random.nextInt(4) == 0).forEach(traits::add);
    RARE.stream().filter(one -> random.nextInt(8) == 0).forEach(traits::add);
    return traits;
  }
}
