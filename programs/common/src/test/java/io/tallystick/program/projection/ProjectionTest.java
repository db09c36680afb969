package io.tallystick.program.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Output;
import io.tallystick.base.SeedSource;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectionTest {
  @TempDir Path folder;
  private final List<String> booked = new ArrayList<>();
  private int applied;
  private int parsed;
  private SnapshotFormat<Notes> format =
      KryoFormat.ofParts(String.class, notes -> notes.all.stream(), this::restore);

  private record Note(String text) {}

  private final class Notes implements Projection.State {
    final List<String> all = new ArrayList<>();

    @Override
    public void apply(Settled transfer) {
      applied++;
      all.add(transfer.note());
    }
  }

  private void restore(Notes notes, String note) {
    parsed++;
    notes.all.add(note);
  }

  private Projection<Notes> projection(Ledger ledger, Feed feed) {
    applied = 0;
    parsed = 0;
    return new Projection<>(ledger, Projection.Definition.of("notes-1", feed, Notes::new, format));
  }

  private List<String> start(Ledger ledger) {
    return projection(ledger, Feed.ofAccount("mark")).catchUp().all;
  }

  private InMemoryLedger ledger() {
    InMemoryLedger ledger = InMemoryLedger.unsigned(transfer -> true);
    ledger.keepSnapshotsIn(folder);
    ledger.open(
        Stream.of("mark", "marked")
            .map(name -> new AccountDraft(name, Ops.LEDGER, 700, Set.of()))
            .toList());
    booked.clear();
    return ledger;
  }

  private void book(Ledger ledger, int transfers) {
    for (int count = 0; count < transfers; count++) {
      int number = booked.size() + 1;
      booked.add("n" + number);
      Posting row = Posting.of(new Id(1, number), 700 + number % 2, Ops.none("mark", "marked"));
      ledger.submit(List.of(row.with("n" + number))).join();
    }
  }

  private Path file() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.reduce((one, other) -> folder.resolve("several files")).orElseThrow();
    }
  }

  @Test
  void aStartReadsOnlyWhatSettledSinceTheSnapshot() {
    Ledger ledger = ledger();
    book(ledger, 300);
    start(ledger);
    book(ledger, 7);
    assertThat(start(ledger)).isEqualTo(booked);
    assertThat(applied).isEqualTo(7);
  }

  @Test
  void anEditedSnapshotIsIgnoredWhicheverByteChanged() throws IOException {
    Ledger ledger = ledger();
    book(ledger, 200);
    start(ledger);
    byte[] intact = Files.readAllBytes(file());
    for (int at = 0; at < intact.length; at += 13) {
      byte[] edited = intact.clone();
      edited[at] ^= 1;
      Files.write(file(), edited);
      assertThat(start(ledger)).isEqualTo(booked);
      assertThat(applied).as("byte %d", at).isEqualTo(200);
      assertThat(parsed).as("byte %d", at).isZero();
    }
  }

  @Test
  void aSnapshotOfAnotherShapeIsRebuiltAndReplaced() throws IOException {
    Ledger ledger = ledger();
    book(ledger, 200);
    start(ledger);
    format =
        KryoFormat.ofParts(
            Note.class,
            notes -> notes.all.stream().map(Note::new),
            (notes, note) -> restore(notes, note.text()));

    assertThatItIsRebuiltAndReplaced(ledger);
  }

  /** Releases up to 0.6 wrote the name without a version. */
  @Test
  void aSnapshotWithoutAVersionIsRebuiltAndReplaced() throws IOException {
    Ledger ledger = ledger();
    book(ledger, 200);
    start(ledger);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    Notes wrong = new Notes();
    wrong.all.add("wrong");
    format.write(wrong, content);
    replaceByAnchored(ledger, "notes-1", content.toByteArray());

    assertThatItIsRebuiltAndReplaced(ledger);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAnchoredSnapshotWithAnUnregisteredClassIsRebuiltAndReplaced(boolean isNamed)
      throws IOException {
    Ledger ledger = ledger();
    book(ledger, 200);
    start(ledger);
    Kryo other = new Kryo();
    other.setRegistrationRequired(false);
    if (!isNamed) {
      other.register(Note.class, 100);
    }
    Output content = new Output(1_000);
    other.writeClassAndObject(content, new Note("wrong"));
    other.writeClassAndObject(content, null);
    replaceByAnchored(ledger, "notes-1 " + format.version(), content.toBytes());

    assertThatItIsRebuiltAndReplaced(ledger);
  }

  /** Shows that the snapshots above are ignored for their content, not for their anchor. */
  @Test
  void anAnchoredSnapshotOfThisVersionIsTrusted() throws IOException {
    Ledger ledger = ledger();
    book(ledger, 200);
    start(ledger);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    format.write(new Notes(), content);
    replaceByAnchored(ledger, "notes-1 " + format.version(), content.toByteArray());

    assertThat(start(ledger)).isEmpty();
  }

  private void replaceByAnchored(Ledger ledger, String heading, byte[] content) throws IOException {
    try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file()))) {
      out.writeUTF(heading);
      out.writeLong(ledger.newestNs());
      out.write(content);
    }
    Id anchor = new KeyedIds("snapshot:").of(KeyedIds.hex(new DigestedFile(file()).digest()));
    Movement none = Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED);
    ledger.submit(List.of(Posting.of(anchor, Codes.SNAPSHOT_ANCHOR, none))).join();
  }

  private void assertThatItIsRebuiltAndReplaced(Ledger ledger) throws IOException {
    assertThat(start(ledger)).isEqualTo(booked);
    assertThat(List.of(applied, parsed)).containsExactly(booked.size(), 0);
    assertThat(file()).exists();
    assertThat(start(ledger)).isEqualTo(booked);
    assertThat(List.of(applied, parsed)).containsExactly(0, booked.size());
  }

  @Test
  void aSnapshotThatIsAheadOfTheLedgerIsIgnored() {
    Ledger lost = ledger();
    book(lost, 300);
    start(lost);
    Ledger restored = ledger();
    book(restored, 100);
    assertThat(start(restored)).isEqualTo(booked);
  }

  @Test
  void aProcessThatOutlivedARestoreWritesNoSnapshot() {
    AtomicLong epoch = new AtomicLong(1);
    Ledger ledger =
        new ForwardingLedger(ledger()) {
          @Override
          public long epoch() {
            return epoch.get();
          }
        };
    Projection<Notes> running = projection(ledger, Feed.ofAccount("mark"));
    running.catchUp();
    book(ledger, 300);
    running.catchUp();
    epoch.incrementAndGet();
    running.saveIfDue();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aFolderThatCannotBeWrittenOnlyCostsTime() throws IOException {
    InMemoryLedger ledger = ledger();
    ledger.keepSnapshotsIn(Files.createFile(folder.resolve("file")).resolve("snapshots"));
    book(ledger, 300);
    assertThat(start(ledger)).isEqualTo(booked);
  }

  @ParameterizedTest
  @SeedSource(few = 4, many = 20)
  void snapshotAndTailEqualAFullReplay(int seed) throws IOException {
    Random random = new Random(seed);
    Ledger ledger = ledger();
    Feed feed = seed % 2 == 0 ? Feed.ofAccount("mark") : new CodeFeed(30, 700, 701);
    Projection<Notes> running = projection(ledger, feed);
    book(ledger, 200);
    running.catchUp();
    for (int step = 0; step < 25; step++) {
      book(ledger, random.nextInt(90));
      switch (random.nextInt(5)) {
        case 0 -> running = projection(ledger, feed);
        case 1 -> Files.write(file(), new byte[0]);
        default -> running.saveIfDue();
      }
      assertThat(running.catchUp().all).isEqualTo(booked);
    }
  }
}
