package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.tables.Row;
import java.io.IOException;

/** The cells that a club's tables must fill, and those that they must leave empty. */
public final class ClubTableRules {
  private ClubTableRules() {}

  public static void check(TableFiles files, Scales scales) throws IOException {
    files.read("currencies", TableColumns.CURRENCIES, ClubTableRules::currency);
    files.read("limits", TableColumns.limits(scales), row -> row);
    files.read(
        TableFiles.MEMBERS, TableColumns.MEMBERS, row -> row.required("aggregate_limit_usd"));
    files.readIfThere(TableFiles.NOSTROS, TableColumns.nostros(scales), row -> nostro(row, scales));
  }

  private static Row currency(Row row) {
    row.required("instalments");
    refuseIf(!row.text(PaymentTimes.ORDERS_AT).isEmpty(), row, PaymentTimes.ORDERS_AT);
    refuseIf(!row.text(PaymentTimes.RUNS_AT).isEmpty(), row, PaymentTimes.RUNS_AT);
    return row;
  }

  /** A club that drew on a credit line would pay its members money that no member has paid in. */
  private static Row nostro(Row row, Scales scales) {
    int scale = scales.of(row.required("currency"));
    refuseIf(
        BankTableFiles.amount(row, TableColumns.CREDIT_LINE, scale) != 0,
        row,
        TableColumns.CREDIT_LINE);
    refuseIf(BankTableFiles.isShared(row), row, TableColumns.SHARED);
    refuseIf(
        BankTableFiles.amount(row, TableColumns.CLAIM_TOLERANCE, scale) != 0,
        row,
        TableColumns.CLAIM_TOLERANCE);
    return row;
  }

  private static void refuseIf(boolean isStated, Row row, String column) {
    if (isStated) {
      throw Lines.invalid(
          column, row.text(column), "it applies only to a bank's own desk: leave it empty");
    }
  }
}
