package io.tallystick.fx.formats.swift;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.formats.source.MessageFile;
import io.tallystick.fx.formats.source.MessageSource;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.load.Bics;
import io.tallystick.nostro.error.BankError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A file of MT300 confirmations. A message that is refused does not affect the others. A bank's own
 * desk leaves each MT370 to {@link Mt370File}.
 */
public final class Mt300File implements MessageFile {
  private final MtMessages messages;
  private final MessageSource source;
  private final TradeRow rows;
  private final Bics bics;
  private final Settlement settlement;
  private long number;
  private Mt300 confirmation = new Mt300(List.of());

  /** How the desk settles, which decides the settlement methods that a confirmation may state. */
  public enum Settlement {
    CLUB,
    BILATERAL
  }

  /** Reads the confirmations of a club's members. */
  public Mt300File(Path file, TradeRow rows, Bics bics) throws IOException {
    this(file, rows, bics, Settlement.CLUB);
  }

  public Mt300File(Path file, TradeRow rows, Bics bics, Settlement settlement) throws IOException {
    this.settlement = settlement;
    this.messages = new MtMessages(file);
    this.source = new MessageSource(file);
    this.rows = rows;
    this.bics = bics;
  }

  /** Whether a file holds MT messages, whatever its name. */
  public static boolean isMt(Path file) throws IOException {
    return MtBlocks.isMt(file);
  }

  @Override
  public TradeMessage next() throws IOException {
    MtMessages.Message next = messages.next();
    while (next != null
        && settlement == Settlement.BILATERAL
        && next.block().type().equals(Mt370File.TYPE)) {
      next = messages.next();
    }
    if (next == null) {
      return null;
    }
    MtBlocks.Block block = next.block();
    number = block.line();
    confirmation = new Mt300(block.tags());
    try {
      next.requireDelivered();
      String type = block.type();
      if (!type.isEmpty() && !type.equals("300")) {
        throw BankError.MESSAGE_UNSUPPORTED.error(
            "this is an MT" + type + ": the desk takes only MT300");
      }
      block.requireComplete();
      block.envelope().requireLive(address -> bics.member(address).isPresent());
      TradeMessage message = confirmation.message(rows, bics, settlement);
      boolean isChange = message.action() == Action.AMEND || message.action() == Action.CANCEL;
      return isChange ? message.reusingReference(source.at(number)) : message;
    } catch (TallystickException e) {
      throw block.located(e, confirmation.reference());
    }
  }

  @Override
  public MessageHeading heading() {
    return confirmation.heading(bics);
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public void close() throws IOException {
    messages.close();
  }
}
