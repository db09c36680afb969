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
    Fields.page(json, "sums", page, this::fields);
  }

  private void fields(JsonGenerator json, SumRow row) throws IOException {
    json.writeStringField("ledger", ledgers.of(row.ledger()));
    json.writeStringField("group", row.account() == null ? row.group() : names.of(row.account()));
    json.writeNumberField("count", row.count());
    json.writeStringField("sum", row.sum().toString());
  }
}
