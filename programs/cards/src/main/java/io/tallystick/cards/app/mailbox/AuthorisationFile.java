package io.tallystick.cards.app.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.authorisation.routed.log.PeriodChange;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.tables.TableWriter;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One member's messages and routed authorisations of a window. A failure shows only at the end, so
 * that it stops no other member's file.
 */
final class AuthorisationFile {
  private static final List<String> COLUMNS =
      List.of(
          ("record,role,currency,kind,count,new,change,held,network_id,step,state,requested,authorised,presented,"
                  + "response,authorisation,acquirer,issuer,card,stan,rrn,terminal,time,expires,"
                  + "merchant,processing_code,message")
              .split(",", -1));

  private final String member;
  private final Path path;
  private final WholeFile file;
  private final TableWriter rows;

  /** By role, currency and kind. */
  private final Map<List<String>, Sums> totals =
      new TreeMap<>(Comparator.comparing(List::toString));

  private Optional<IOException> failure = Optional.empty();

  private record Sums(long count, long begun, long change, long held) {
    Sums plus(Sums other) {
      return new Sums(
          count + other.count, begun + other.begun, change + other.change, held + other.held);
    }
  }

  AuthorisationFile(String member, Path path, boolean spreadsheet) throws IOException {
    this.member = member;
    this.path = path;
    this.file = new WholeFile(path);
    this.rows =
        TableWriter.of(
            new BufferedWriter(new OutputStreamWriter(file.open(), StandardCharsets.UTF_8)),
            spreadsheet);
    rows.row(COLUMNS.toArray(String[]::new));
  }

  /** Adds a row for each role that the member has in an authorisation. */
  void add(PeriodChange change) {
    if (change.after().first().isIncrement() && change.after().presented() == 0) {
      // The switch has refused it, and keeps it under its own key only to answer repeats.
      return;
    }
    roles(change.after().key().acquirer(), change.after().issuer())
        .forEach(role -> add(role, change));
  }

  /** The same for a message. Its sums are 0, so that the rows still add up to the totals. */
  void add(LoggedMessage one) {
    for (String role : roles(one.acquirer(), one.issuer())) {
      write(
          "message",
          List.of(role, one.currency(), one.kind()),
          new Sums(0, 0, 0, 0),
          one.networkId(),
          one.step(),
          "",
          one.requested(),
          "",
          "",
          one.response(),
          one.authorisationCode(),
          one.acquirer(),
          one.issuer(),
          one.token(),
          one.stan(),
          one.rrn(),
          one.terminal(),
          one.time().truncatedTo(ChronoUnit.SECONDS),
          "",
          one.merchant(),
          one.processingCode(),
          one.name());
    }
  }

  private List<String> roles(String acquirer, String issuer) {
    if (acquirer.equals(member)) {
      return issuer.equals(member) ? List.of("acquirer", "issuer") : List.of("acquirer");
    }
    return issuer.equals(member) ? List.of("issuer") : List.of();
  }

  private void add(String role, PeriodChange change) {
    RoutedAuthorisation one = change.after();
    RoutedMessage first = one.message();
    boolean isEnquiry = ProcessingCode.ENQUIRY.includes(first.pointOfSale().processingCode());
    List<String> group = List.of(role, one.currency(), LoggedMessage.kind(first));
    Sums sums = new Sums(1, change.isNew() ? 1 : 0, change.authorisedChange(), change.held());
    totals.merge(group, sums, Sums::plus);
    write(
        "authorisation",
        group,
        sums,
        one.key().networkId(),
        one.nextStep() - 1,
        isEnquiry && one.isReversible() ? "answered" : WireNames.of(one.status()),
        first.amount(),
        one.authorised(),
        // Clearing does not match a credit with its authorisation, so 0 would be untrue.
        first.kind().isDebit() ? one.presented() : "",
        one.first().decision().map(Change.Decided::response).orElse(""),
        one.first().authorisationCode(),
        one.key().acquirer(),
        one.issuer(),
        one.key().token(),
        first.origin().stan(),
        first.origin().rrn().strip(),
        first.pointOfSale().terminal().strip(),
        one.requested().truncatedTo(ChronoUnit.SECONDS),
        one.expires().truncatedTo(ChronoUnit.SECONDS),
        first.pointOfSale().merchant().strip(),
        first.pointOfSale().processingCode());
  }

  private void write(String record, List<String> group, Sums sums, Object... details) {
    String[] cells =
        Stream.<List<?>>of(
                List.of(record),
                group,
                List.of(sums.count, sums.begun, sums.change, sums.held),
                List.of(details))
            .flatMap(List::stream)
            .map(Object::toString)
            .toArray(String[]::new);
    try {
      if (failure.isEmpty()) {
        rows.row(Arrays.copyOf(cells, COLUMNS.size()));
      }
    } catch (IOException e) {
      failure = Optional.of(e);
    }
  }

  /** Adds the totals, and publishes the file. */
  Path finish() throws IOException {
    totals.forEach((group, sums) -> write("total", group, sums));
    if (failure.isPresent()) {
      throw failure.get();
    }
    rows.close();
    file.finish();
    return path;
  }

  /** Removes the file unless it was published. */
  void drop() {
    try (Closeable unfinished = file::drop) {
      rows.close();
    } catch (IOException reportedByFinish) {
      // At worst a hidden file stays, as after a kill.
    }
  }
}
