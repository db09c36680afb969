package io.tallystick.cards.app.demo;

import io.tallystick.cards.app.demo.DemoNetwork.Bank;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.file.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Disputes of sales that issuers have found in their files. Fewer reach each later stage. */
final class DemoDisputes {
  /** The stages of members, in the order in which their files are sent. */
  static final List<Stage> STAGES =
      List.of(
          Stage.CHARGEBACK,
          Stage.REPRESENTMENT,
          Stage.ACCEPTANCE,
          Stage.PRE_ARBITRATION,
          Stage.ARBITRATION);

  static final String CASE = "C-1";

  private final List<Disputed> sales = new ArrayList<>();
  private final int wanted;
  private final long stride;
  private long seen;

  /** A sale with its two members. */
  record Disputed(String arn, long amount, Bank issuer, Bank acquirer) {}

  /** Spreads a number of disputes evenly over all cleared presentments. */
  DemoDisputes(int wanted, long cleared) {
    this.wanted = wanted;
    // A tenth closer, since refunds are skipped.
    this.stride = Math.max(1, cleared * 9 / 10 / Math.max(1, wanted));
  }

  /** Chooses sales from a file that an issuer has received. */
  void read(Path file, Bank issuer, Bank acquirer) throws IOException {
    try (Stream<String> lines = Files.lines(file)) {
      lines
          .flatMap(text -> RecordLine.read(text).stream())
          .filter(line -> !line.field(Field.KIND).equals("refund"))
          .forEach(
              line -> {
                if (seen++ % stride == 0 && sales.size() < wanted) {

                  sales.add(new Disputed(line.field(Field.ARN), line.amount(), issuer, acquirer));
                }
              });
    }
  }

  /** A member's records of a stage. */
  List<DisputeRecord> records(Bank sender, Stage stage) {
    boolean isAcquirers = stage == Stage.REPRESENTMENT || stage == Stage.ACCEPTANCE;
    return IntStream.range(0, sales.size())
        .filter(number -> reaches(number, stage))
        .mapToObj(sales::get)
        .filter(sale -> sender.equals(isAcquirers ? sale.acquirer() : sale.issuer()))
        .map(sale -> record(sale.arn(), stage, sale.amount()))
        .toList();
  }

  static DisputeRecord record(String arn, Stage stage, long amount) {
    return new DisputeRecord(0, arn, CASE, stage, amount, DemoNetwork.CURRENCY, "fraud", "", "");
  }

  private static boolean reaches(int number, Stage stage) {
    return switch (stage) {
      case CHARGEBACK -> true;
      case REPRESENTMENT -> number % 4 == 0;
      case ACCEPTANCE -> number % 4 == 1;
      case PRE_ARBITRATION -> number % 20 == 0;
      case ARBITRATION -> number % 100 == 0;
      case DECISION -> false;
    };
  }

  /** A sale whose case reaches arbitration. */
  Optional<Disputed> arbitrated() {
    return sales.stream().findFirst();
  }
}
