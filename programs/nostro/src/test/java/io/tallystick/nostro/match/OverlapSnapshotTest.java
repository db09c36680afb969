package io.tallystick.nostro.match;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.SnapshotFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OverlapSnapshotTest {
  private static final int DAYS = 5_000;
  private static final Nostro NOSTRO = Nostro.unlisted("EUR");

  /** Each statement repeats the last line of the previous one, so all are linked in one chain. */
  @Test
  void yearsOfOverlappingStatementsDoNotOverflowTheStack() throws IOException {
    NostroBooks books = new NostroBooks(NOSTRO);
    BankPayment repeated = payment(books, 0);
    for (int day = 1; day <= DAYS; day++) {
      LocalDate closed = LocalDate.ofEpochDay(day);
      StatementHead head =
          new StatementHead("", 0, closed.minusDays(1), day - 1, closed, day + 1, 2, day, day);
      Statement statement = books.add(head, List.of(), day);
      statement.add(repeated, repeated.first());
      repeated = payment(books, day);
      statement.add(repeated, repeated.first());
    }
    SnapshotFormat<NostroBooks> format =
        KryoFormat.ofParts(
            NostroBooks.Saved.class, one -> Stream.of(one.saved()), NostroBooks::restore);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    format.write(books, bytes);
    NostroBooks read =
        format.read(new ByteArrayInputStream(bytes.toByteArray()), new NostroBooks(NOSTRO));

    BankPayment line = read.payment("line-7").orElseThrow();
    assertThat(read.payments()).hasSize(DAYS + 1);
    assertThat(line.statements()).containsExactly(read.statement(7), read.statement(8));
    assertThat(read.statement(7).payments()).endsWith(line);
    assertThat(read.statement(8).payments()).startsWith(line);
  }

  private static BankPayment payment(NostroBooks books, int day) {
    LocalDate date = LocalDate.ofEpochDay(day);
    Report report = Report.of(Source.STATEMENT, 1, date, Payer.SEVERAL);
    BankPayment payment = new BankPayment("line-" + day, report, Placement.SUSPENSE, date, day);
    books.add(payment);
    return payment;
  }
}
