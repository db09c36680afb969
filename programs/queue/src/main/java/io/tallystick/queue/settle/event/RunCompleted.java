package io.tallystick.queue.settle.event;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import io.tallystick.client.UserData;
import io.tallystick.options.JsonText;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.payment.RunFigures;
import java.io.UncheckedIOException;

/**
 * A run of the queue has ended in one currency. The note is the JSON of its figures.
 *
 * @param number from 1 in each currency
 * @param firstOpenNs entry time of the oldest waiting payment, from which the next command reads
 */
public record RunCompleted(RunFigures figures, int number, long firstOpenNs) implements Event {
  private static final ObjectReader FIGURES =
      JsonText.builder().build().readerFor(RunFigures.class);

  public static RunCompleted of(TransferRow row) {
    try {
      return new RunCompleted(
          FIGURES.readValue(row.note()), row.data().data32(), row.data().data64());
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Posting posting(QueueIds ids) {
    String currency = figures.currency();
    return Posting.of(ids.of("run/" + currency + '/' + number), code(), QueueAccounts.none())
        .with(new UserData(ids.digest(currency), firstOpenNs, number))
        .with(note());
  }

  @Override
  public int code() {
    return QueueCode.RUN;
  }

  @Override
  public String note() {
    return JsonText.line(figures);
  }

  @Override
  public String text() {
    return "Run %s settled %s of %s payments, worth %s"
        .formatted(
            number,
            figures.settled().count(),
            figures.submitted().count(),
            Money.named(figures.settled().value(), figures.currency()));
  }
}
