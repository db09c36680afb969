package io.tallystick.program.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Pins the stored form of a module's events with a file of samples. Ledgers keep notes for ever, so
 * a sample is never changed or removed, apart from its words.
 *
 * <p>A line has these columns, separated by tabs: the code, the note, words of the event's text,
 * and any of {@code debit=}, {@code credit=}, {@code ledger=}, {@code amount=}, {@code data64=} and
 * {@code data32=} that the reader requires. {@code data128=} takes a number, or {@code digest} for
 * that of the note. A comment begins with {@code #}.
 */
public final class StoredEvents {
  private static final int REQUIRED_COLUMNS = 3;

  private record Sample(TransferRow row, String words) {}

  private StoredEvents() {}

  /**
   * For a {@code TestFactory}: each sample is read and printed back, and each event has a sample.
   *
   * @param resource the absolute name of the file on the class path
   * @param packages those of the events, with their subpackages
   */
  public static Stream<DynamicTest> tests(String resource, EventReader reader, String... packages)
      throws IOException {
    List<Sample> samples = samples(resource);
    return Stream.concat(
        samples.stream()
            .map(
                one ->
                    dynamicTest(one.row.code() + " " + one.row.note(), () -> check(one, reader))),
        Stream.of(
            dynamicTest(
                "every event has a sample", () -> checkComplete(samples, reader, packages))));
  }

  public static Stream<TransferRow> rows(String resource) throws IOException {
    return samples(resource).stream().map(Sample::row);
  }

  private static void check(Sample sample, EventReader reader) {
    Event event = reader.read(sample.row).orElseThrow();
    assertThat(event.code()).isEqualTo(sample.row.code());
    assertThat(event.note()).isEqualTo(sample.row.note());
    assertThat(event.text()).contains(sample.words);
  }

  private static void checkComplete(List<Sample> samples, EventReader reader, String... packages) {
    List<String> sampled =
        samples.stream()
            .flatMap(sample -> reader.read(sample.row).stream())
            .map(event -> event.getClass().getName())
            .toList();
    assertThat(
            new ClassFileImporter()
                .importPackages(packages).stream()
                    .filter(
                        type -> !type.isInterface() && Event.class.isAssignableFrom(type.reflect()))
                    .map(JavaClass::getName))
        .isNotEmpty()
        .filteredOn(name -> !sampled.contains(name))
        .as("events without a sample")
        .isEmpty();
  }

  private static List<Sample> samples(String resource) throws IOException {
    try (InputStream in = StoredEvents.class.getResourceAsStream(resource)) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> sample(line.split("\t", -1)))
          .toList();
    }
  }

  private static Sample sample(String[] columns) {
    Map<String, String> fields =
        Stream.of(columns)
            .skip(REQUIRED_COLUMNS)
            .map(column -> column.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    String note = columns[1];
    Movement movement =
        new Movement(
            fields.getOrDefault("debit", "a"),
            fields.getOrDefault("credit", "b"),
            Long.parseLong(fields.getOrDefault("amount", "0")),
            fields.getOrDefault("ledger", Ops.LEDGER));
    String data128 = fields.getOrDefault("data128", "0");
    UserData data =
        new UserData(
            data128.equals("digest")
                ? new KeyedIds("").digest(note)
                : Id.parse(data128, Id.OPERATOR),
            Long.parseLong(fields.getOrDefault("data64", "0")),
            Integer.parseInt(fields.getOrDefault("data32", "0")));
    return new Sample(
        new WaitingRow(Integer.parseInt(columns[0]), movement, data, note), columns[2]);
  }
}
