package io.tallystick.fx.club.report;

import io.tallystick.fx.club.risk.RiskReport;
import io.tallystick.fx.club.risk.RiskTest;
import io.tallystick.fx.club.risk.Room;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.cli.Listing;

/** Formats a bank's three risk tests with the headroom under each limit. */
public final class RiskView {
  private final Amounts amounts;

  public RiskView(Amounts amounts) {
    this.amounts = amounts;
  }

  /** Headroom in minor units, in US cents for the two aggregate tests; negative if a test fails. */
  public Listing<Room> tests(RiskReport report) {
    return Listing.of(report.rooms(), (room, minor) -> text(room))
        .column("test", room -> room.test().code())
        .column("currency", Room::currency)
        .amount("room", Room::amount)
        .field("passes", Room::holds)
        .text("result", room -> room.holds() ? "passes" : "fails");
  }

  /** The headroom as a decimal. */
  public String text(Room room) {
    return room.test() == RiskTest.SHORT_POSITION_LIMIT
        ? amounts.of(room.amount(), room.currency())
        : Amounts.dollars(room.amount());
  }
}
