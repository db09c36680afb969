package io.tallystick.queue.settle.event;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.client.UserData;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.Payment.Times;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Priority;
import java.time.Instant;

/**
 * A payment has entered the queue. The note is a JSON object with a fixed order of members, so that
 * equal payments have equal digests.
 */
public record PaymentEntered(Payment payment) implements Event {

  private static final ObjectMapper JSON = new ObjectMapper();

  public Posting posting(QueueIds ids) {
    String note = note();
    return Posting.of(ids.entered(payment.name()), code(), QueueAccounts.none())
        .with(new UserData(ids.digest(note), 0, 0))
        .with(note);
  }

  @Override
  public int code() {
    return QueueCode.ENTERED;
  }

  @Override
  public String text() {
    return "Payment %s of %s to %s entered the queue with %s priority"
        .formatted(
            payment.name(),
            Money.named(payment.amount(), payment.currency()),
            payment.payee(),
            payment.priority().text());
  }

  @Override
  public String note() {
    ObjectNode note =
        JsonNodeFactory.instance
            .objectNode()
            .put("payer", payment.name().payer())
            .put("reference", payment.name().reference())
            .put("payee", payment.payee())
            .put("amount", Long.toString(payment.amount()))
            .put("currency", payment.currency())
            .put("priority", payment.priority().text());
    Times times = payment.times();
    if (!times.notBefore().equals(Instant.EPOCH)) {
      note.put("not_before", times.notBefore().toString());
    }
    if (!times.notAfter().equals(Instant.MAX)) {
      note.put("not_after", times.notAfter().toString());
    }
    return note.toString();
  }

  /** Fails with {@code payment_note_malformed} if the note describes no payment. */
  public static PaymentEntered of(TransferRow row) {
    return new PaymentEntered(parse(row.note()));
  }

  private static Payment parse(String text) {
    try {
      JsonNode note = JSON.readTree(text);
      return new Payment(
          new PaymentName(member(note, "payer"), member(note, "reference")),
          member(note, "payee"),
          Long.parseLong(member(note, "amount")),
          member(note, "currency"),
          Priority.of(member(note, "priority")),
          new Times(time(note, "not_before", Instant.EPOCH), time(note, "not_after", Instant.MAX)));
    } catch (JsonProcessingException | RuntimeException e) {
      throw QueueError.PAYMENT_NOTE_MALFORMED.error(
          "the ledger holds a note that is no payment: " + text, e);
    }
  }

  private static String member(JsonNode note, String member) {
    return note.required(member).textValue();
  }

  private static Instant time(JsonNode note, String member, Instant otherwise) {
    return note.has(member) ? Instant.parse(member(note, member)) : otherwise;
  }
}
