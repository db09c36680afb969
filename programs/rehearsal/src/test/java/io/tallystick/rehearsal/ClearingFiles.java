package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Stage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One member's clearing files. It sends the next once it has read the result of the last. */
final class ClearingFiles {
  private final World world;
  private final String member;
  private final List<RecordDraft> presentments = new ArrayList<>();
  private final List<DisputeRecord> steps = new ArrayList<>();
  private Map<String, Consumer<String>> unsent = new LinkedHashMap<>();
  private Map<String, Consumer<String>> sent = Map.of();
  private int sequence;

  ClearingFiles(World world, String member) {
    this.world = world;
    this.member = member;
  }

  /**
   * Adds a sale or a refund to the next file.
   *
   * @param result receives the code of the rejection; an empty one if the record is accepted
   */
  void present(Sale sale, String kind, String originalArn, Consumer<String> result) {
    presentments.add(
        new RecordDraft()
            .set(Field.ARN, sale.arn)
            .set(Field.KIND, kind)
            .set(Field.CARD, sale.card)
            .set(Field.AMOUNT, Long.toString(sale.amount))
            .set(Field.CURRENCY, sale.currency)
            .set(Field.DATE, sale.day().toString())
            .set(Field.MCC, "5812")
            .set(Field.MERCHANT, "M-1")
            .set(Field.TERMINAL, "T-1")
            .set(Field.NAME, "A shop")
            .set(Field.CITY, "Berlin")
            .set(Field.COUNTRY, "DE")
            .set(Field.ENTRY, "chip")
            .set(Field.NETWORK_ID, sale.networkId)
            .set(Field.ORIGINAL_ARN, originalArn));
    expect(sale, kind, result);
  }

  /** Adds a step of a dispute, with a result as for {@link #present}. */
  void dispute(Sale sale, Stage stage, long amount, Consumer<String> result) {
    steps.add(new DisputeRecord(0, sale.arn, "C-1", stage, amount, sale.currency, "fraud", "", ""));
    expect(sale, stage.wireName() + " of " + Scheme.decimal(amount), result);
  }

  private void expect(Sale sale, String what, Consumer<String> result) {
    sale.isBusy = true;
    unsent.put(
        sale.arn,
        code -> {
          world.log("%s reads: %s, %s: %s", member, sale, what, code.isEmpty() ? "accepted" : code);
          sale.isBusy = false;
          result.accept(code);
        });
  }

  void send() {
    if (unsent.isEmpty() || !sent.isEmpty()) {
      return;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (FileWriter file =
        new FileWriter(
            bytes,
            new FileHeader(member, ++sequence, world.now().truncatedTo(ChronoUnit.SECONDS)))) {
      for (RecordDraft record : presentments) {
        file.add(record);
      }
      for (DisputeRecord step : steps) {
        file.add(step);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    world.write(
        world.path(Program.CARDS, "in/" + member + '/' + sequence + ".tcf"), bytes.toByteArray());
    sent = unsent;
    unsent = new LinkedHashMap<>();
    presentments.clear();
    steps.clear();
  }

  void readResult() {
    if (sent.isEmpty()) {
      return;
    }
    Path file = world.path(Program.CARDS, "out/%1$s/%1$s-%2$d.result".formatted(member, sequence));
    if (!Files.exists(file)) {
      readRefusal(file.resolveSibling(member + '-' + sequence + ".refused"));
      return;
    }
    Map<String, String> codes = new HashMap<>();
    for (String line : World.read(file).split("\n", -1)) {
      String[] fields = line.split("\\|", -1);
      if (fields[0].equals("A")) {
        codes.put(fields[1], "");
      } else if (fields[0].equals("R")) {
        codes.put(fields[2], fields[4]);
      }
    }
    Check.WINDS_UP.that(
        codes.keySet().equals(sent.keySet()), "%s lacks a record's result", file.getFileName());
    sent.forEach((arn, result) -> result.accept(codes.get(arn)));
    sent = Map.of();
  }

  /** Only a member that has left has a file refused. Its next file takes the same number. */
  private void readRefusal(Path notice) {
    Path file = world.path(Program.CARDS, "in/" + member);
    if (Files.exists(notice)
        && World.files(file, ".tcf").isEmpty()
        && World.files(file, ".taken").isEmpty()) {
      Check.APPROVED_SALES_CLEAR.that(
          World.read(notice).contains("member_left"), "%s", World.read(notice));
      sent.values().forEach(result -> result.accept("member_left"));
      sent = Map.of();
      sequence--;
    }
  }

  boolean isIdle() {
    return sent.isEmpty() && unsent.isEmpty();
  }
}
