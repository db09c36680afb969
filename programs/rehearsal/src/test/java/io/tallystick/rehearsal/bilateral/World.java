package io.tallystick.rehearsal.bilateral;

import io.tallystick.base.Checks;
import io.tallystick.rehearsal.Dice;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The clock, the agenda and the transcript that all parties share. */
final class World {

  final Path folder;

  private final int seed;
  private final StringBuilder transcript = new StringBuilder();
  private final NavigableMap<Instant, List<Runnable>> agenda = new TreeMap<>();

  /** Scales the chance of every fault, in percent. */
  private final int roughness;

  private Instant now;
  private boolean isCalm;
  private int serial;

  World(int seed, Path folder) {
    this.seed = seed;
    this.folder = folder;
    Dice dice = newDice("world");
    roughness = dice.anyOf(List.of(30, 100, 100, 150));
    // No cut-off falls on this minute.
    now = Market.FIRST_DAY.plusDays(dice.below(3)).atTime(6, 7).toInstant(ZoneOffset.UTC);
  }

  Instant now() {
    return now;
  }

  LocalDate today() {
    return LocalDate.ofInstant(now, ZoneOffset.UTC);
  }

  /** Moves the clock by whole hours, and on to the next morning if banks are closed then. */
  void pass(int hours) {
    now = now.plus(Duration.ofHours(hours));
    while (Market.isWeekend(today()) || hour() < 6 || hour() > 20) {
      now = now.plus(Duration.ofHours(1));
    }
  }

  private int hour() {
    return now.atOffset(ZoneOffset.UTC).getHour();
  }

  /** Puts work on the agenda, for any of the next hours. */
  void within(Dice dice, int hours, Runnable work) {
    at(now.plus(Duration.ofHours(dice.below(hours + 1))), work);
  }

  void at(Instant time, Runnable work) {
    agenda.computeIfAbsent(time, any -> new ArrayList<>()).add(work);
  }

  void runAgenda() {
    while (!agenda.isEmpty() && !agenda.firstKey().isAfter(now)) {
      agenda.pollFirstEntry().getValue().forEach(Runnable::run);
    }
  }

  boolean hasAgenda() {
    return !agenda.isEmpty();
  }

  /** Call it once for each party: dice of the same name repeat the same numbers. */
  Dice newDice(String party) {
    return new Dice(seed, party, () -> isCalm ? 0 : roughness);
  }

  boolean isCalm() {
    return isCalm;
  }

  void calm() {
    isCalm = true;
    log("the faults stop");
  }

  int nextSerial() {
    return ++serial;
  }

  void log(String format, Object... arguments) {
    transcript.append(now).append(' ').append(format.formatted(arguments)).append('\n');
  }

  String transcript() {
    return transcript.toString();
  }

  /** Writes a file that has a new name. */
  Path write(String ending, String text) {
    return io(() -> Files.writeString(newFile(ending), text));
  }

  Path newFile(String ending) {
    return folder.resolve(nextSerial() + ending);
  }

  /** Work with files, whose failure ends the run. */
  interface Io<T> {
    T run() throws IOException;
  }

  static <T> T io(Io<T> work) {
    try {
      return work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Takes the files with an ending out of a folder, and returns their texts by path. */
  static SortedMap<Path, String> collect(Path folder, String ending) {
    SortedMap<Path, String> texts = new TreeMap<>();
    File[] files = folder.toFile().listFiles((any, name) -> name.endsWith(ending));
    for (File file : files == null ? new File[0] : files) {
      texts.put(file.toPath(), io(() -> Files.readString(file.toPath())));
      Checks.that(file.delete(), "a file can be taken");
    }
    return texts;
  }

  /** The first group of a pattern's first match; empty if there is none. */
  static String find(String text, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }
}
