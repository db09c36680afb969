package io.tallystick.queue.file;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.queue.payments.PaymentQueue;
import java.io.IOException;
import java.io.Writer;

/** Writes a scenario in the format of {@link ScenarioReader}, one payment per line. */
public final class ScenarioWriter {
  private static final JsonFactory JSON = new JsonFactory();

  private ScenarioWriter() {}

  /** Writes an array with this one scenario; leaves the writer open. */
  public static void write(Scenario scenario, Writer out) throws IOException {
    PaymentQueue queue = scenario.queue();
    try (JsonGenerator json = JSON.createGenerator(out)) {
      json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      json.writeStartArray();
      json.writeStartObject();
      json.writeStringField("scenario", scenario.name());
      json.writeObjectFieldStart("balances");
      for (int bank = 0; bank < queue.banks(); bank++) {
        json.writeNumberField(queue.bank(bank), queue.balance(bank));
      }
      json.writeEndObject();
      json.writeArrayFieldStart("payments");
      for (int payment = 0; payment < queue.size(); payment++) {
        json.writeRaw('\n');
        json.writeStartObject();
        json.writeStringField("id", queue.id(payment));
        json.writeStringField("payer", queue.bank(queue.payer(payment)));
        json.writeStringField("payee", queue.bank(queue.payee(payment)));
        json.writeNumberField("amount", queue.amount(payment));
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
      json.writeEndArray();
    }
    out.write('\n');
  }
}
