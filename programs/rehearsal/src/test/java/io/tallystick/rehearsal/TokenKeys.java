package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.token.CardKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** The file {@code keys.p12} of a run. */
final class TokenKeys {
  /** Each start of a server would otherwise spend most of its time on deriving the file's key. */
  private static final List<String> ITERATIONS =
      List.of("keystore.pkcs12.keyPbeIterationCount", "keystore.pkcs12.macIterationCount");

  private TokenKeys() {}

  /** The keys follow from the seed, since tokens become parts of ids. */
  static CardKeys create(World world) {
    CardKeys keys = CardKeys.create(world.newDice("keys").random);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ITERATIONS.forEach(property -> System.setProperty(property, "1"));
    try {
      keys.write(bytes, Office.PASSWORD.toCharArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    world.write(world.path(Program.CARDS, "keys.p12"), bytes.toByteArray());
    return keys;
  }
}
