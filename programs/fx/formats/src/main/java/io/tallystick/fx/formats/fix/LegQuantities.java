package io.tallystick.fx.formats.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.TradeError;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import quickfix.field.CumQty;
import quickfix.field.LastQty;
import quickfix.field.OrdStatus;
import quickfix.field.OrderQty;

/** Tells the filled quantities of a swap's legs from the totals of its order. Pure. */
record LegQuantities(FixFields report) {
  static final int LEG_LAST_QTY = 1418;
  static final int LEG_QTY = 687;
  static final int LEG_ORDER_QTY = 685;

  /** The far leg's fill, from the tag with its ordered quantity. */
  BigDecimal filledOf(int farOrderTag) {
    BigDecimal near = report.decimal(LastQty.FIELD);
    BigDecimal far = report.decimal(farOrderTag);
    if (far.equals(near) || !isPartOfOrder()) {
      return far;
    }
    if (report.isNothing(OrderQty.FIELD) || !far.equals(report.decimal(OrderQty.FIELD))) {
      throw orderTotal(report, farOrderTag);
    }
    return near;
  }

  /** Only 1418 is certainly the fill's. The others may be totals of the order. */
  List<BigDecimal> of(List<FixFields> entries) {
    int tag =
        IntStream.of(LEG_LAST_QTY, LEG_QTY, LEG_ORDER_QTY)
            .filter(one -> entries.stream().anyMatch(entry -> !entry.isNothing(one)))
            .findFirst()
            .orElse(LastQty.FIELD);
    if (tag == LastQty.FIELD) {
      return List.of(report.decimal(tag), report.decimal(tag));
    }
    List<BigDecimal> stated = entries.stream().map(entry -> entry.decimal(tag)).toList();
    if (tag == LEG_LAST_QTY) {
      for (FixFields entry : entries) {
        if (!entry.isNothing(LEG_QTY) && entry.decimal(tag).compareTo(entry.decimal(LEG_QTY)) > 0) {
          throw FixFields.refused(
              TradeError.QUANTITY_UNSUPPORTED.code(),
              tag,
              entry.text(tag),
              "state the filled part of 687, in the same unit");
        }
      }
      return stated;
    }
    if (report.isNothing(LastQty.FIELD)) {
      if (tag == LEG_ORDER_QTY
          || (DropCopies.isOne(report) && !report.first(OrdStatus.FIELD).equals("2"))) {
        throw orderTotal(entries.get(0), tag);
      }
      return stated;
    }
    BigDecimal last = report.decimal(LastQty.FIELD);
    if (stated.contains(last) && (stated.get(0).equals(last) || !isPartOfOrder())) {
      return stated;
    }
    if (!stated.get(0).equals(stated.get(1))
        || !isPartOfOrder()
        || last.compareTo(stated.get(0)) > 0) {
      throw orderTotal(entries.get(0), tag);
    }
    return List.of(last, last);
  }

  private boolean isPartOfOrder() {
    return report.first(OrdStatus.FIELD).equals("1")
        || (!report.isNothing(LastQty.FIELD)
            && IntStream.of(OrderQty.FIELD, CumQty.FIELD)
                .anyMatch(
                    tag ->
                        !report.isNothing(tag)
                            && report.decimal(tag).compareTo(report.decimal(LastQty.FIELD)) != 0));
  }

  private static TallystickException orderTotal(FixFields fields, int tag) {
    return FixFields.refused(
        TradeError.QUANTITY_UNSUPPORTED.code(),
        tag,
        fields.first(tag),
        "it may be the total of the order: state each leg's filled amount in 1418");
  }
}
