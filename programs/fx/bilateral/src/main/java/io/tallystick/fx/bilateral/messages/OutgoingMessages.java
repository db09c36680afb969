package io.tallystick.fx.bilateral.messages;

import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.client.RowResult;
import io.tallystick.fx.bilateral.book.UnwrittenMessages;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.MessagesEvent;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes our MT300 and MT370 to a folder for each counterparty, in the order of the desk's history.
 * The ledger records each write before and after, so a process that ends in between loses no
 * message: the next one writes the same files, marked as possible duplicates. Not thread-safe.
 */
public final class OutgoingMessages {
  private static final String BETWEEN_MESSAGES = "\r\n$\r\n";
  private static final Ids IDS = new Ids();

  private final BilateralDesk desk;
  private final Path folder;

  /** The range that this process has begun to write, and may retry at once; 0 for none. */
  private long ownToNs;

  /**
   * @param folder gets a subfolder for each counterparty
   */
  public OutgoingMessages(BilateralDesk desk, Path folder) {
    this.desk = desk;
    this.folder = folder;
  }

  /** Returns the files that it has written. */
  public List<Path> run() throws IOException {
    UnwrittenMessages unwritten = desk.settlements().messages();
    Optional<UnwrittenMessages.Span> due = unwritten.of(desk.timetable().ownBank().member());
    if (due.isEmpty()) {
      return List.of();
    }
    UnwrittenMessages.Progress progress = unwritten.progress();
    long fromNs = due.get().fromNs();
    if (progress.isUnfinished()) {
      Instant givenUp =
          Instant.ofEpochSecond(0, progress.begunAtNs()).plus(UnwrittenFiles.BOOKERS_TIME);
      if (progress.begunToNs() != ownToNs && desk.clock().instant().isBefore(givenUp)) {
        return List.of();
      }
      List<Path> files =
          write(read(fromNs, progress.begunToNs()), progress.begunToNs(), /* isRepeated= */ true);
      return Stream.concat(files.stream(), run().stream()).toList();
    }
    long toNs = due.get().toNs();
    if (!record(
        new MessagesEvent.Begun(toNs)
            .posting(IDS.of("bilateral/messages/" + progress.writtenToNs())))) {
      return List.of();
    }
    ownToNs = toNs;
    // The history that a recovery has lost may have had the same messages.
    boolean followsRecovery =
        desk.ledger().lastRestore().filter(one -> one.isRecentAt(toNs)).isPresent();
    return write(read(fromNs, toNs), toNs, followsRecovery);
  }

  private List<MessageTexts.Message> read(long fromNs, long toNs) {
    MessageTexts texts = new MessageTexts(desk);
    List<Supplier<MessageTexts.Message>> due = new ArrayList<>();
    desk.ledger()
        .transfersOf(Accounts.TURN, fromNs, toNs, row -> texts.of(row).ifPresent(due::add));
    return due.stream().map(Supplier::get).toList();
  }

  private List<Path> write(List<MessageTexts.Message> messages, long toNs, boolean isRepeated)
      throws IOException {
    Map<String, List<MessageTexts.Message>> byCounterparty =
        messages.stream()
            .collect(
                Collectors.groupingBy(
                    MessageTexts.Message::counterparty, TreeMap::new, Collectors.toList()));
    List<Path> files = new ArrayList<>();
    for (List<MessageTexts.Message> some : byCounterparty.values()) {
      Path file =
          folder.resolve(some.get(0).counterparty()).resolve(some.get(0).timestampNs() + ".fin");
      WholeFile.write(file, out -> write(some, isRepeated, out));
      files.add(file);
    }
    record(new MessagesEvent.Written(toNs).posting(""));
    return files;
  }

  /** A message that Swift's format cannot hold must not stop the others. */
  private void write(List<MessageTexts.Message> messages, boolean isRepeated, OutputStream out)
      throws IOException {
    String separator = "";
    for (MessageTexts.Message message : messages) {
      try {
        out.write(
            (separator + message.text().apply(isRepeated)).getBytes(StandardCharsets.US_ASCII));
        separator = BETWEEN_MESSAGES;
      } catch (TallystickException e) {
        desk.ledger()
            .warn(
                "a message to %s cannot be written, so confirm it another way: %s"
                    .formatted(message.counterparty(), e.getMessage()));
      }
    }
    out.write("\r\n".getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns whether this process has made the record. */
  private boolean record(Posting row) {
    RowResult result = desk.history().submit(List.of(row)).get(0);
    if (!result.isCreated()) {
      desk.history().catchUp();
      if (!result.isSettled() && !result.isTakenOtherwise()) {
        throw Refusals.error("record of messages", result);
      }
    }
    return result.isCreated();
  }
}
