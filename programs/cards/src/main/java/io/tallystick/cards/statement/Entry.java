package io.tallystick.cards.statement;

import java.time.LocalDate;

/**
 * Total of all transfers of one kind, counterparty, direction and dates.
 *
 * @param kind name of the kind, such as {@code SALE}
 * @param counterparty short name of the other member; empty if there is none
 * @param reversal whether they reverse earlier transfers
 * @param dates booking date and value date
 * @param count number of transfers
 * @param amount minor units: positive for credits
 */
public record Entry(
    String kind, String counterparty, boolean reversal, Dates dates, long count, long amount) {
  /**
   * Days in the time zone of the currency's settlement system.
   *
   * @param booked day of the booking
   * @param value value date
   */
  public record Dates(LocalDate booked, LocalDate value) {}
}
