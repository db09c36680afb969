package io.tallystick.fx.formats.swift;

import io.tallystick.fx.formats.swift.MtBlocks.Block;
import io.tallystick.fx.trades.error.TradeError;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Pairs the messages of a file with SWIFT's acknowledgements. Interfaces usually write the
 * acknowledgement before a copy of its message, but a journal has it after the message.
 *
 * <p>So an acknowledgement applies to the message after it. It applies to the one before it if none
 * follows, if its field 108 names only that one, or if every message is followed by one.
 */
final class MtMessages implements Closeable {
  private final MtBlocks blocks;
  private final boolean isJournal;

  /** At most two blocks that were read ahead. */
  private final List<Block> ahead = new ArrayList<>();

  /**
   * A negative acknowledgement that belongs to no message is returned as one without fields.
   *
   * @param isInDoubt whether the next message's negative acknowledgement may be this one's
   */
  record Message(Block block, Optional<Envelope> acknowledgement, boolean isInDoubt) {
    void requireDelivered() {
      acknowledgement.ifPresent(Envelope::requireAccepted);
      block.envelope().requireAccepted();
      if (isInDoubt) {
        throw TradeError.MESSAGE_REJECTED.error(
            "the negative acknowledgement after this message may apply to it or to the next one:"
                + " if SWIFT accepted it, send it again in a file of its own");
      }
    }
  }

  MtMessages(Path file) throws IOException {
    this.isJournal = isJournal(file);
    this.blocks = new MtBlocks(file);
  }

  /** Whether messages and acknowledgements alternate from the first block to the last. */
  private static boolean isJournal(Path file) throws IOException {
    try (MtBlocks all = new MtBlocks(file)) {
      boolean isAcknowledgementDue = false;
      for (Block block = all.next(); block != null; block = all.next()) {
        if (block.isAcknowledgement() != isAcknowledgementDue) {
          return false;
        }
        isAcknowledgementDue = !isAcknowledgementDue;
      }
      return !isAcknowledgementDue;
    }
  }

  /** The next message, or null at the end. */
  Message next() throws IOException {
    Optional<Envelope> acknowledgement = Optional.empty();
    while (has(0)) {
      Block block = ahead.remove(0);
      if (!block.isAcknowledgement()) {
        if (isAcknowledgedNext(block, acknowledgement.isPresent())) {
          Envelope later = ahead.remove(0).envelope();
          acknowledgement =
              acknowledgement.filter(Envelope::isRejection).or(() -> Optional.of(later));
        }
        return new Message(
            block, acknowledgement, acknowledgement.isEmpty() && isBeforeUnnamedRejection(block));
      }
      if (isMessage(0)) {
        acknowledgement = Optional.of(block.envelope());
      } else if (block.envelope().isRejection()) {
        return new Message(block, Optional.of(block.envelope()), false);
      }
    }
    return null;
  }

  /** Whether the block after a message is that message's acknowledgement. */
  private boolean isAcknowledgedNext(Block message, boolean hasOne) throws IOException {
    if (!has(0) || isMessage(0)) {
      return false;
    }
    Envelope next = ahead.get(0).envelope();
    boolean isBeforeMessage =
        isMessage(1) && (!next.endsWithSeparator() || message.envelope().endsWithSeparator());
    if (next.userReference().isEmpty()) {
      return isJournal || (!isBeforeMessage && !hasOne);
    }
    String reference = next.userReference().orElseThrow();
    return isBeforeMessage
        ? !hasOne && isNamed(message, reference) && !isNamed(ahead.get(1), reference)
        : isNamed(message, reference) || (!hasOne && message.envelope().userReference().isEmpty());
  }

  private boolean isBeforeUnnamedRejection(Block message) throws IOException {
    return has(0)
        && !isMessage(0)
        && !message.envelope().endsWithSeparator()
        && ahead.get(0).envelope().isRejection()
        && ahead.get(0).envelope().userReference().isEmpty();
  }

  private static boolean isNamed(Block message, String reference) {
    return message.envelope().userReference().filter(reference::equals).isPresent()
        || message.text().contains(":20:" + reference + "\r\n")
        || message.text().contains(":20C::SEME//" + reference + "\r\n");
  }

  private boolean isMessage(int index) throws IOException {
    return has(index) && !ahead.get(index).isAcknowledgement();
  }

  private boolean has(int index) throws IOException {
    while (ahead.size() <= index) {
      Block block = blocks.next();
      if (block == null) {
        return false;
      }
      ahead.add(block);
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    blocks.close();
  }
}
