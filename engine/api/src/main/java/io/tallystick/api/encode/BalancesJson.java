package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.AccountsAt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Writes balances of several accounts at one time. */
public final class BalancesJson {
  private BalancesJson() {}

  /**
   * @param asked the accounts as written in the request
   * @param visible whether the sender may see an account; others are reported as missing
   * @param settledNs everything up to this time has settled, in nanoseconds since 1970
   */
  public static void write(
      JsonGenerator json,
      List<String> asked,
      AccountsAt found,
      Predicate<AccountRow> visible,
      long settledNs)
      throws IOException {
    json.writeStartObject();
    Fields.time(json, found.timestamp());
    json.writeBooleanField("final", found.timestamp() <= settledNs);
    List<String> missing = new ArrayList<>();
    json.writeArrayFieldStart("balances");
    for (int i = 0; i < asked.size(); i++) {
      AccountRow row = found.rows().get(i);
      if (row == null || !visible.test(row)) {
        missing.add(asked.get(i));
        continue;
      }
      json.writeStartObject();
      json.writeStringField("id", asked.get(i));
      Fields.balances(
          json, row.debitsPending(), row.debitsPosted(), row.creditsPending(), row.creditsPosted());
      json.writeEndObject();
    }
    json.writeEndArray();
    Fields.names(json, "missing", missing);
    json.writeEndObject();
  }
}
