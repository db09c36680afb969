package io.tallystick.fx.formats.swift;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A file of netting position advices. A message that is refused does not affect the others.
 * Messages of other types are left to {@link Mt300File}.
 */
public final class Mt370File {
  static final String TYPE = "370";

  /** All advices of a file are held in memory. Other messages are not, and do not count. */
  static final int MESSAGES_MAX = 20_000;

  /**
   * Either an advice or a refusal.
   *
   * @param line where its message begins, from 1
   */
  public record Read(
      long line, Optional<NetAdvice> advice, Optional<TallystickException> refusal) {}

  private Mt370File() {}

  /**
   * The messages in the order of the file. Each is an advice with one position.
   *
   * @throws TallystickException {@code file_too_large} beyond 20,000 MT370
   */
  public static List<Read> read(Path file) throws IOException {
    List<Read> reads = new ArrayList<>();
    try (MtMessages messages = new MtMessages(file)) {
      for (MtMessages.Message next = messages.next(); next != null; next = messages.next()) {
        if (!next.block().type().equals(TYPE) && !next.block().isAcknowledgement()) {
          continue;
        }
        if (reads.size() == MESSAGES_MAX) {
          throw ProgramError.FILE_TOO_LARGE.error(
              "the file has more than " + MESSAGES_MAX + " MT370: split it");
        }
        reads.add(read(next));
      }
    }
    return reads;
  }

  private static Read read(MtMessages.Message message) {
    MtBlocks.Block block = message.block();
    Mt370 fields = new Mt370(block.tags());
    try {
      message.requireDelivered();
      block.requireComplete();
      block.envelope().requireLive(fields::hasParty);
      return new Read(block.line(), Optional.of(fields.advice()), Optional.empty());
    } catch (TallystickException e) {
      return new Read(
          block.line(), Optional.empty(), Optional.of(block.located(e, fields.reference())));
    }
  }
}
