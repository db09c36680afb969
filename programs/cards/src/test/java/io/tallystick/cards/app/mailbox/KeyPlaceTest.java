package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.token.CardTokens;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens of a card stay the same, whichever process creates the key first. */
@Tag("ci")
class KeyPlaceTest {
  @TempDir Path folder;

  @Test
  void ofTwoThatMakeTheKeyAtOnceBothUseTheFirst() throws IOException {
    KeyPlace place = new KeyPlace(folder.resolve("keys.p12"), "secret".toCharArray());
    String token = token(place.create(new SecureRandom()));
    assertThat(token(place.create(new SecureRandom()))).isEqualTo(token);
    assertThat(token(place.read())).isEqualTo(token);
    assertThat(folder.resolve(".keys.unfinished")).doesNotExist();
  }

  /**
   * A process that reads the keys during a change gets a complete file, which only its owner can
   * read.
   */
  @Test
  void aChangeReplacesTheFileAtOnce() throws IOException {
    Path file = folder.resolve("keys.p12");
    KeyPlace place = new KeyPlace(file, "secret".toCharArray());
    String token = token(place.create(new SecureRandom()));
    AtomicBoolean ended = new AtomicBoolean();
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> reads =
        CompletableFuture.runAsync(
            () -> {
              begun.complete(null);
              do {
                assertThat(file).exists();
              } while (!ended.get());
            });
    begun.join();
    for (int issuer = 0; issuer < 10; issuer++) {
      String name = "B" + issuer;
      place.change(keys -> keys.with(name, new byte[32]));
    }
    ended.set(true);
    reads.join();
    assertThat(token(place.read())).isEqualTo(token);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(folder.resolve(".keys.unfinished")).doesNotExist();
  }

  private static String token(CardKeys keys) {
    byte[] card = "4111111111111111".getBytes(StandardCharsets.US_ASCII);
    return new CardTokens(keys, first -> null).seal(card, 0, card.length).token();
  }
}
