package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.base.Checks;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An entry in a counterparty's account. The parts are minor units without a sign, and the times
 * nanoseconds since 1970.
 *
 * @param amount negative for a debit
 * @param remittance the payer's text, or the cause of an entry that the desk has derived
 * @param ended the part that was written off or repaid, or that settled a retired fixing
 * @param carriedTo the series of a void fixing that it had settled; empty for none
 */
public record Receipt(
    @JsonProperty("name") String name,
    @JsonProperty("counterparty") String counterparty,
    @JsonProperty("amount") Amount amount,
    @JsonProperty("remittance") String remittance,
    @JsonProperty("bookedNs") long bookedNs,
    @JsonProperty("applied") List<Part> applied,
    @JsonProperty("ended") long ended,
    @JsonProperty("carriedTo") String carriedTo,
    @JsonProperty("changedNs") long changedNs) {
  /** The part that settles a fixing. */
  public record Part(@JsonProperty("fixing") FixingName fixing, @JsonProperty("size") long size) {}

  public Receipt {
    Checks.inRange(sum(applied) + ended, 0, amount.size(), "the used part of a receipt");
  }

  static Receipt of(String name, String counterparty, Amount amount, String remittance, long atNs) {
    return new Receipt(name, counterparty, amount, remittance, atNs, List.of(), 0, "", atNs);
  }

  private static long sum(List<Part> parts) {
    return parts.stream().mapToLong(Part::size).sum();
  }

  /** The part that nothing explains yet. */
  public Amount rest() {
    return amount.sized(amount.size() - sum(applied) - ended);
  }

  public boolean isOpen() {
    return rest().minor() != 0;
  }

  /**
   * The applied parts that would lack their money if the credit were smaller, last first. The rest
   * and the ended part are lost before them.
   *
   * @param lost minor units
   */
  public List<Part> uncovered(long lost) {
    List<Part> parts = new ArrayList<>();
    long left = lost - rest().size() - ended;
    for (int at = applied.size() - 1; at >= 0 && left > 0; at--) {
      parts.add(new Part(applied.get(at).fixing, Math.min(left, applied.get(at).size)));
      left -= applied.get(at).size;
    }
    return parts;
  }

  /** Minor units of such a loss that fall on the ended part, such as a repayment. */
  public long lostOfEnded(long lost) {
    return Math.max(0, Math.min(ended, lost - rest().size()));
  }

  /** Whether it is in the currency and the direction of a payable or receivable. */
  public boolean fits(Leg leg) {
    return leg.currency().equals(amount.currency()) && leg.isPayable() == (amount.minor() < 0);
  }

  public long appliedTo(FixingName fixing) {
    return sum(applied.stream().filter(part -> part.fixing.equals(fixing)).toList());
  }

  Receipt applying(FixingName fixing, long size, long atNs) {
    List<Part> next =
        size == 0
            ? applied
            : Stream.concat(applied.stream(), Stream.of(new Part(fixing, size))).toList();
    return with(next, ended, carriedTo, atNs);
  }

  Receipt ending(long size, long atNs) {
    return with(applied, ended + size, carriedTo, atNs);
  }

  /** Frees the part that settled a void fixing, for the fixing that replaces it. */
  Receipt carriedFrom(FixingName fixing, long atNs) {
    return with(without(fixing), ended, fixing.series(), atNs);
  }

  Receipt retiring(FixingName fixing) {
    return with(without(fixing), ended + appliedTo(fixing), carriedTo, changedNs);
  }

  private List<Part> without(FixingName fixing) {
    return applied.stream().filter(part -> !part.fixing.equals(fixing)).toList();
  }

  private Receipt with(List<Part> parts, long endedPart, String series, long atNs) {
    return new Receipt(
        name, counterparty, amount, remittance, bookedNs, parts, endedPart, series, atNs);
  }
}
