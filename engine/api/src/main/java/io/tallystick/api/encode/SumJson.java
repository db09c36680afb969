package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.settlement.SumRow;
import io.tallystick.settlement.Views.Page;
import java.io.IOException;

/** Writes sums of transfers. */
public final class SumJson {
  private final LedgerText ledgers;
  private final AccountNames names;

  public SumJson(LedgerText ledgers, AccountNames names) {
    this.ledgers = ledgers;
    this.names = names;
  }

  public void writePage(JsonGenerator json, Page<SumRow> page) throws IOException {
    json.writeStartObject();
    json.writeArrayFieldStart("sums");
    for (SumRow row : page.rows()) {
      json.writeStartObject();
      json.writeStringField("ledger", ledgers.of(row.ledger()));
      json.writeStringField("group", row.account() == null ? row.group() : names.of(row.account()));
      json.writeNumberField("count", row.count());
      json.writeStringField("sum", row.sum().toString());
      json.writeEndObject();
    }
    json.writeEndArray();
    Fields.cursor(json, page.cursor());
    json.writeEndObject();
  }
}
