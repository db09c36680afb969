package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The life of a fixing, apart from its payments. */
public sealed interface FixingEvent extends BilateralEvent {
  FixingName fixing();

  /** The origin of a fixing's amounts. The names are stored. */
  enum Basis {
    /** Netted trades. The counterparty's advice or two people agree it. */
    NET,
    /** One trade, or its difference. The confirmation agrees it. */
    GROSS,
    /** An entry that two people have decided to repay. */
    REPAYMENT,
    /** Trades that another system settles. They are shown, and never fixed. */
    ELSEWHERE
  }

  /**
   * A fixing, in one chain with its payables and receivables.
   *
   * @param dueAt when it was due to be made. No order for it can be older
   * @param theirReference of a gross trade's confirmation, which payments may quote; may be empty
   * @param amounts one for each currency of its trades, even if they net to 0
   */
  record Made(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("basis") Basis basis,
      @JsonProperty("valueDate") LocalDate valueDate,
      @JsonProperty("dueAt") Instant dueAt,
      @JsonProperty("trades") int trades,
      @JsonProperty("theirReference") String theirReference,
      @JsonProperty("amounts") List<Amount> amounts)
      implements FixingEvent {
    /** Such as {@code receive EUR 100.00 and pay USD 110.00 on 2026-01-07}. */
    public String payments() {
      String all =
          amounts.stream()
              .filter(one -> one.minor() != 0)
              .map(Amount::directed)
              .collect(Collectors.joining(" and "));
      return (all.isEmpty() ? "pay and receive nothing" : all) + " on " + valueDate;
    }

    @Override
    public String text() {
      return "Books %s: we %s.".formatted(fixing, payments());
    }
  }

  /**
   * Some of a fixing's trades. It follows {@link Made} in its chain.
   *
   * @param bank the desk's own bank
   * @param added ids of the bank's trades that the fixing includes
   * @param removed ids of trades that an earlier fixing included, and that this one takes out
   * @param currency the only leg of these trades that is meant; empty for both
   */
  record TradesListed(
      @JsonProperty("fixing") FixingName fixing,
      @JsonProperty("bank") String bank,
      @JsonProperty("added") List<String> added,
      @JsonProperty("removed") List<String> removed,
      @JsonProperty("currency") @JsonInclude(JsonInclude.Include.NON_EMPTY) String currency)
      implements FixingEvent {
    public TradesListed {
      currency = Objects.requireNonNullElse(currency, "");
    }

    @Override
    public String text() {
      return "%s includes %d trades and takes out %d."
          .formatted(fixing, added.size(), removed.size());
    }
  }

  /**
   * Two people agree a net in place of the counterparty's advice.
   *
   * @param terms as the approver reads them
   * @param seenNs when the latest differing advice that the approver reads arrived, in nanoseconds
   *     since 1970; 0 for none
   */
  record Agreed(
      @JsonProperty("terms") Made terms,
      @JsonProperty("seenNs") @JsonInclude(JsonInclude.Include.NON_DEFAULT) long seenNs)
      implements FixingEvent {
    @Override
    public FixingName fixing() {
      return terms.fixing();
    }

    @Override
    public String text() {
      return "States that %s has agreed %s, by which we %s."
          .formatted(fixing().counterparty(), fixing(), terms.payments());
    }
  }

  /** Two people void a fixing, in one chain with the reversal of its amounts. */
  record Voided(@JsonProperty("terms") Made terms) implements FixingEvent {
    @Override
    public FixingName fixing() {
      return terms.fixing();
    }

    @Override
    public String text() {
      return "Voids %s, by which we %s. Its trades are booked again, and need a new agreement and new approvals."
          .formatted(fixing(), terms.payments());
    }
  }

  /**
   * Voids a fixing without an order, because some of its trades no longer settle as it has them.
   *
   * @param currencies those of the changed trades, whose advices agree no successor
   */
  record Replaced(
      @JsonProperty("terms") Made terms, @JsonProperty("currencies") List<String> currencies)
      implements FixingEvent {
    @Override
    public FixingName fixing() {
      return terms.fixing();
    }

    @Override
    public String text() {
      return "Voids %s, by which we %s, because a trade has changed. What remains needs a new agreement and approval."
          .formatted(fixing(), terms.payments());
    }
  }

  /**
   * A finished series leaves the desk's memory, unless it has changed since it was read.
   *
   * @param fixing any of the series
   * @param changedNs the time of the series' last change, in nanoseconds since 1970
   */
  record Retired(
      @JsonProperty("fixing") FixingName fixing, @JsonProperty("changedNs") long changedNs)
      implements FixingEvent {
    @Override
    public String text() {
      return "%s and its differences are settled for good.".formatted(fixing);
    }
  }
}
