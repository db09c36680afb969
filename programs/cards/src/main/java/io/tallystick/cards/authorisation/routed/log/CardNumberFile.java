package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.scheme.token.CardCipher;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One acceptor's card numbers of a few seconds, named {@code SECOND-RANDOM.numbers} after the end
 * of that period. A record has 64 bytes, so none spans two sectors: the digest of the token, then
 * the encrypted number. The file's name salts its key. Not thread-safe.
 */
final class CardNumberFile implements Closeable {
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final Pattern NAME = Pattern.compile("([0-9]{1,12})-[0-9a-f-]{36}\\.numbers");
  private static final int RECORD_BYTES = 2 * Long.BYTES + CardCipher.BYTES;
  private static final int RECORDS_A_READ = 1_024;

  private final Path file;
  private final Instant end;
  private final FileChannel channel;
  private final CardCipher cipher;

  /** Creates a file for the period that begins now. */
  CardNumberFile(Path folder, CardKeys keys, Instant now) throws IOException {
    this.end = now.plus(PERIOD).truncatedTo(ChronoUnit.SECONDS);
    this.file = folder.resolve(end.getEpochSecond() + "-" + UUID.randomUUID() + ".numbers");
    this.cipher = cipher(keys, file);
    Files.createFile(file);
    WholeFile.force(folder);
    this.channel = FileChannel.open(file, StandardOpenOption.WRITE);
  }

  /** The end of a file's period; empty for another kind of file. */
  static Optional<Instant> end(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches()
        ? Optional.of(Instant.ofEpochSecond(Long.parseLong(name.group(1))))
        : Optional.empty();
  }

  static Id label(String token) {
    return new KeyedIds("").digest(token);
  }

  private static CardCipher cipher(CardKeys keys, Path file) {
    return new CardCipher(keys, file.getFileName().toString());
  }

  boolean isOver(Instant now) {
    return !now.isBefore(end);
  }

  /** Appends numbers, by their tokens, and forces them. After a failure the file must be closed. */
  void append(Map<String, byte[]> numbers) throws IOException {
    ByteBuffer records = ByteBuffer.allocate(numbers.size() * RECORD_BYTES);
    numbers.forEach(
        (token, digits) -> {
          Id label = label(token);
          records.putLong(label.high()).putLong(label.low()).put(cipher.encrypt(token, digits));
        });
    records.flip();
    while (records.hasRemaining()) {
      channel.write(records);
    }
    channel.force(false);
    // Another acceptor erases the file if this one has been paused for long.
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
  }

  /**
   * Reads the wanted numbers of a file. Skips a record that is torn or damaged.
   *
   * @param wanted tokens by their {@link #label}; each one that is found is removed
   * @param found receives the digits by token
   */
  static void search(Path file, CardKeys keys, Map<Id, String> wanted, Map<String, byte[]> found)
      throws IOException {
    CardCipher cipher = cipher(keys, file);
    byte[] block = new byte[RECORDS_A_READ * RECORD_BYTES];
    byte[] encrypted = new byte[CardCipher.BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = block.length; read == block.length && !wanted.isEmpty(); ) {
        read = in.readNBytes(block, 0, block.length);
        ByteBuffer records = ByteBuffer.wrap(block, 0, read);
        while (records.remaining() >= RECORD_BYTES) {
          Id label = new Id(records.getLong(), records.getLong());
          records.get(encrypted);
          if (wanted.containsKey(label)) {
            cipher
                .decrypt(wanted.get(label), encrypted)
                .ifPresent(digits -> found.put(wanted.remove(label), digits));
          }
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
