package io.tallystick.fx.app.demo;

import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.report.DayFigures.BankFunding;
import io.tallystick.nostro.simulator.BankDay;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** Pays the dues of the schedule by instalment through settlement banks. */
final class DemoFunding {
  private final BankDay banks;
  private final Schedule schedule;
  private final LocalDate valueDate;
  private final String run;
  private double paidInUsd;

  /**
   * Funding of a value date.
   *
   * @param schedule the schedule at the start of the day
   * @param run distinguishes the payment references of several runs
   */
  DemoFunding(BankDay banks, Schedule schedule, LocalDate valueDate, String run) {
    this.banks = banks;
    this.schedule = schedule;
    this.valueDate = valueDate;
    this.run = run;
  }

  private List<Due> dues() {
    return schedule.dues().stream()
        .filter(due -> due.position().valueDate().equals(valueDate) && due.amount() > 0)
        .toList();
  }

  /** Pays one instalment of all banks except the late one. */
  void payPart(int part) throws IOException {
    for (Due due : dues()) {
      if (!due.position().member().equals(DemoMarket.LATE)) {
        pay(due, part);
      }
    }
    banks.report();
  }

  /** Pays all instalments of the late bank. */
  void payLate() throws IOException {
    for (Due due : dues()) {
      if (due.position().member().equals(DemoMarket.LATE)) {
        for (int part = 0; part < schedule.instalments(due).size(); part++) {
          pay(due, part);
        }
      }
    }
    banks.report();
  }

  private void pay(Due due, int part) {
    List<Long> parts = schedule.instalments(due);
    Position position = due.position();
    if (part < parts.size() && parts.get(part) > 0) {
      String reference = "demo-" + run + "-" + (part + 1);
      long amount = parts.get(part);
      banks.receive(position.member(), position.currency(), amount, reference);
      paidInUsd += DemoMarket.dollars(amount, position.currency());
    }
  }

  /** For the report, once all banks have paid. */
  List<BankFunding> paid() {
    List<BankFunding> paid = new ArrayList<>();
    for (Due due : dues()) {
      Position at = due.position();
      paid.add(new BankFunding(at.member(), at.currency(), due.amount(), due.amount()));
    }
    return paid;
  }

  double paidInPercent() {
    double all =
        dues().stream()
            .mapToDouble(due -> DemoMarket.dollars(due.amount(), due.position().currency()))
            .sum();
    return all == 0 ? 100 : paidInUsd * 100 / all;
  }
}
