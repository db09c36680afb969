package io.tallystick.cards.app.demo;

import io.tallystick.cards.clearing.dispute.Arbitrations;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.table.Row;
import io.tallystick.cards.scheme.table.TableLoading;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The day after {@link DemoRun}, in real time: a window is held, an arbitration and a bank charge
 * are open, and files keep arriving. Each task ends by the command that its page shows.
 */
public final class LivingDay {
  private static final Consumer<String> SILENT = line -> {};

  /** Amounts in minor units. */
  private static final long SHORT_BY = 425_000;

  private static final long DISPUTED = 124_990;
  private static final long LARGE_SALE = 930_000;
  private static final long CHARGE = 1_250;
  private static final long CAP = 5_000_000;

  private static final int FIRST_RECORDS = 150;
  private static final int RECORDS = 25;
  private static final int WRONG_PER_THOUSAND = 30;
  private static final int STEPS_PER_FILE = 4;

  /** The numbers stay below those of {@link DemoRun} for 10,000 files of each member. */
  private static final long ARNS_OF_A_FILE = 1_000;

  private final Ledger ledger;

  private final InstantSource clock;
  private final RandomGenerator random;
  private final DemoInbox inbox;
  private final DemoDay day;
  private final Map<DemoNetwork.Bank, Integer> sequences = new HashMap<>();
  private int steps;

  private interface FileContent {
    void write(DemoFiles files, Path file, int sequence) throws IOException;
  }

  /** A day on a ledger on which {@link DemoRun} has opened the members. */
  public LivingDay(
      Ledger ledger, DemoRun.Place place, InstantSource clock, RandomGenerator random) {
    this.ledger = ledger;

    this.clock = clock;
    this.random = random;
    this.inbox = new DemoInbox(ledger, place, clock);
    this.day = new DemoDay(ledger, place, clock, SHORT_BY, SILENT);
    DemoNetwork.BANKS.forEach(bank -> sequences.put(bank, inbox.nextSequence(bank)));
  }

  /** Brings about the operator's three tasks. */
  public void begin() throws IOException {
    List<DemoNetwork.Bank> banks = DemoNetwork.BANKS;
    loadCaps();
    for (CaseState earlier : new DisputeReads(ledger).arbitrations()) {
      DisputeRecord record = earlier.step().record();
      new Arbitrations(ledger)
          .decide(record.arn(), record.reference(), earlier.step().issuer(), DemoRun.WHO);
    }
    for (DemoNetwork.Bank bank : banks) {
      sendRecords(bank, FIRST_RECORDS);
    }
    arbitrate(banks.get(1), banks.get(2));
    sendSale(banks.get(2), banks.get(1), LARGE_SALE);
    sendSale(banks.get(0), banks.get(3), day.saleThatNeedsFunding(banks.get(3).code()));
    day.closeAndHold(CHARGE);
  }

  private void loadCaps() {
    List<Row> caps = new ArrayList<>();
    for (DemoNetwork.Bank bank : DemoNetwork.BANKS) {
      Map<String, String> cells =
          Map.of("member", bank.code(), "currency", DemoNetwork.CURRENCY, "stop_at", "" + CAP);
      caps.add(new Row(TableName.CAPS.fileName(), caps.size() + 2, cells));
    }
    new TableLoading(ledger).load(Map.of(TableName.CAPS, caps), DemoRun.WHO);
  }

  /** Takes a new sale through all stages up to arbitration. */
  private void arbitrate(DemoNetwork.Bank acquirer, DemoNetwork.Bank issuer) throws IOException {
    String arn = sendSale(acquirer, issuer, DISPUTED);
    for (Stage stage :
        List.of(Stage.CHARGEBACK, Stage.REPRESENTMENT, Stage.PRE_ARBITRATION, Stage.ARBITRATION)) {
      DemoNetwork.Bank sender = stage == Stage.REPRESENTMENT ? acquirer : issuer;
      List<DisputeRecord> records = List.of(DemoDisputes.record(arn, stage, DISPUTED));
      send(sender, (files, file, sequence) -> files.writeDisputes(file, sender, sequence, records));
    }
  }

  /** Settles and pays out what is funded. Every few steps a member sends a file. */
  public void step() throws IOException {
    day.keepUp();
    steps++;
    if (steps % STEPS_PER_FILE == 0) {
      sendRecords(
          DemoNetwork.BANKS.get(steps / STEPS_PER_FILE % DemoNetwork.BANKS.size()), RECORDS);
    }
  }

  private void sendRecords(DemoNetwork.Bank sender, int records) throws IOException {
    send(
        sender,
        (files, file, sequence) ->
            files.write(file, sender, sequence, sequence * ARNS_OF_A_FILE, records));
  }

  /** Returns the sale's ARN. */
  private String sendSale(DemoNetwork.Bank acquirer, DemoNetwork.Bank issuer, long amount)
      throws IOException {
    long number = sequences.get(acquirer) * ARNS_OF_A_FILE;
    FileContent sale =
        (files, file, sequence) ->
            files.writeSale(file, acquirer, sequence, number, issuer, amount);
    return send(acquirer, sale).arn(acquirer, number);
  }

  private DemoFiles send(DemoNetwork.Bank sender, FileContent content) throws IOException {
    int sequence = sequences.get(sender);
    Path file = inbox.file(sender, sequence);
    DemoFiles files = new DemoFiles(random, clock.instant(), WRONG_PER_THOUSAND);
    // After a failure the same file is cleared again: other content would be refused.
    if (!Files.exists(file)) {
      content.write(files, file, sequence);
    }
    inbox.clear(file);
    sequences.put(sender, sequence + 1);
    return files;
  }
}
