package io.tallystick.cards.app.drive;

import io.tallystick.cards.scheme.card.CardFile;
import io.tallystick.cards.scheme.file.CardSeal;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.ReadOptions;
import io.tallystick.traffic.card.TestCard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Reads the cards that the driver presents. */
public final class TestCardFile {
  private TestCardFile() {}

  /** The cards of a file for {@code card import} that have a number and an expiry. */
  public static List<TestCard> read(Path file, ReadOptions form) throws IOException {
    CardSeal unsealed =
        (digits, from, to) ->
            new SealedCard(new String(digits, from, to - from, StandardCharsets.US_ASCII), "", "");
    List<TestCard> cards =
        CardFile.read(file, form, unsealed, notice -> {}).stream()
            .filter(entry -> entry.card().first().isEmpty() && entry.expiry() != null)
            .map(entry -> new TestCard(entry.token(), entry.currency(), entry.expiry()))
            .toList();
    if (cards.isEmpty()) {
      throw ProgramError.TABLE_EMPTY.error(
          file.getFileName() + ": no row has a card number and an expiry");
    }
    return cards;
  }
}
