package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.CutOffs;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.calendar.DayHours;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.program.calendar.Calendars;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of a desk, fixed while it is open.
 *
 * @param tables members, limits, rates and currencies
 * @param scales decimal places as ledgers declare them
 * @param matching matching cut-off on the value date; its zone is the desk's
 * @param versions of the tables on the ledger
 * @param banks tables of the desk's settlement banks; without rows the desk works without them
 * @param hours empty if an operator opens and closes value dates
 */
public record DeskRules(
    DeskTables tables,
    Calendars calendars,
    Scales scales,
    CutOff matching,
    TableVersions versions,
    BankTables banks,
    Optional<DayHours> hours,
    List<FixSession> fixSessions,
    VenueNames venueNames,
    Intake intake) {

  /** Rules without names of venues, and with a strict intake. */
  public DeskRules(
      DeskTables tables,
      Calendars calendars,
      Scales scales,
      CutOff matching,
      TableVersions versions,
      BankTables banks,
      Optional<DayHours> hours,
      List<FixSession> fixSessions) {
    this(
        tables,
        calendars,
        scales,
        matching,
        versions,
        banks,
        hours,
        fixSessions,
        VenueNames.NONE,
        Intake.STRICT);
  }

  /** The same rules with other versions of the tables. */
  public DeskRules with(TableVersions otherVersions) {
    return new DeskRules(
        tables,
        calendars,
        scales,
        matching,
        otherVersions,
        banks,
        hours,
        fixSessions,
        venueNames,
        intake);
  }

  /**
   * All names under which a bank's reports from one venue may be stored. A session that stated no
   * venue has stored them under its own name.
   *
   * @param name of the venue, or of one of its sessions
   */
  public Set<String> namesOfVenue(String bank, String name) {
    List<FixSession> own = fixSessions.stream().filter(one -> one.member().equals(bank)).toList();
    String venue =
        own.stream().anyMatch(one -> one.venue().equals(name))
            ? name
            : own.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .map(FixSession::venue)
                .orElse(name);
    return Stream.concat(
            Stream.of(venue),
            own.stream().filter(one -> one.venue().equals(venue)).map(FixSession::name))
        .collect(Collectors.toUnmodifiableSet());
  }

  public CaptureChecks checks() {
    return new CaptureChecks(scales, new ValueDates(calendars), cutOffs());
  }

  public CutOffs cutOffs() {
    return new CutOffs(tables.cutOffs(), matching);
  }
}
