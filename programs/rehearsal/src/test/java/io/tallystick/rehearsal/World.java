package io.tallystick.rehearsal;

import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What all parties of one run share: time, the ledger, the files and the transcript. */
final class World {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  final int seed;
  final Path folder;

  final InMemoryLedger ledger = InMemoryLedger.signed(this::isVisible);
  final InstantSource clock = this::now;
  private final StringBuilder transcript = new StringBuilder();
  private Predicate<Settled> reader = any -> true;
  private boolean isCalm = true;
  private int serial;

  World(int seed, Path folder) {
    this.seed = seed;
    this.folder = folder;
  }

  private boolean isVisible(Settled transfer) {
    return reader.test(transfer);
  }

  /** Runs code to which the ledger shows only one program's transfers, as its connection does. */
  <T> T as(Program program, Supplier<T> work) {
    reader = program.isOurs;
    try {
      return work.get();
    } finally {
      reader = any -> true;
    }
  }

  /** Only seeds that end in 9 have them, since they take longer. */
  boolean hasRoutedCards() {
    return Math.abs(seed % 10) == 9;
  }

  Instant now() {
    return Instant.ofEpochSecond(0, ledger.newestNs());
  }

  LocalDate today() {
    return LocalDate.ofInstant(now(), ZoneOffset.UTC);
  }

  LocalTime timeOfDay() {
    return LocalTime.ofInstant(now(), ZoneOffset.UTC);
  }

  static boolean isWeekend(LocalDate day) {
    return day.getDayOfWeek() == DayOfWeek.SATURDAY || day.getDayOfWeek() == DayOfWeek.SUNDAY;
  }

  void passTo(LocalDate day, LocalTime time) {
    ledger.pass(Duration.between(now(), day.atTime(time).toInstant(ZoneOffset.UTC)));
  }

  /** While it is calm, nothing fails, and everybody does promptly what is asked. */
  boolean isCalm() {
    return isCalm;
  }

  void setCalm(boolean calm) {
    isCalm = calm;
    log(calm ? "== the faults stop" : "== the faults begin");
  }

  /** Call it once for each party: dice of the same name repeat the same numbers. */
  Dice newDice(String party) {
    return new Dice(seed, party, () -> isCalm ? 0 : 100);
  }

  /** Numbers references, so that each is unique in the run. */
  int nextSerial() {
    return ++serial;
  }

  void log(String format, Object... arguments) {
    transcript.append(TIME.format(now())).append(' ').append(format.formatted(arguments));
    transcript.append('\n');
  }

  /** Adds a program's output to the transcript. */
  void quote(String output) {
    output.lines().forEach(line -> transcript.append("      | ").append(line).append('\n'));
  }

  String transcript() {
    return transcript.toString().replace(folder + "/", "");
  }

  Path path(Program program, String name) {
    return folder.resolve("data").resolve(program.word()).resolve(name);
  }

  /** Delivers a file that has been complete for long enough to be taken. */
  void write(Path file, byte[] bytes) {
    try {
      Files.createDirectories(file.getParent());
      Files.write(file, bytes);
      Files.setLastModifiedTime(
          file, FileTime.from(now().minusSeconds(5).plusMillis(nextSerial() % 1_000)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void write(Path file, String text) {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The rows of a CSV file without commas in its cells, by the names of its columns; none without
   * the file.
   */
  static List<Map<String, String>> rows(Path file) {
    List<String[]> lines =
        Files.exists(file)
            ? read(file)
                .replaceAll("[\uFEFF\"]", "")
                .lines()
                .map(line -> line.split(",", -1))
                .toList()
            : List.of();
    List<Map<String, String>> rows = new ArrayList<>();
    for (int at = 1; at < lines.size(); at++) {
      Map<String, String> row = new HashMap<>();
      for (int column = 0; column < lines.get(0).length; column++) {
        row.put(lines.get(0)[column], lines.get(at)[column]);
      }
      rows.add(row);
    }
    return rows;
  }

  /** The files of a folder whose names end in a text, sorted; none without the folder. */
  static List<Path> files(Path folder, String end) {
    String[] names = folder.toFile().list((any, name) -> name.endsWith(end));
    return names == null ? List.of() : Stream.of(names).sorted().map(folder::resolve).toList();
  }
}
