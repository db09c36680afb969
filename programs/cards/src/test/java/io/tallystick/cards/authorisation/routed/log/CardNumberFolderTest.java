package io.tallystick.cards.authorisation.routed.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CardNumberFolderTest {
  private static final CardKeys KEYS = CardKeys.create(new Random(1));
  private static final Map<String, String> CARDS =
      Map.of("a", "4111111111111111", "b", "5413330089010434123");

  @TempDir Path folder;
  private volatile Instant now = Instant.parse("2026-12-21T10:00:00Z");

  private CardNumberFolder acceptor(CardKeys keys) throws IOException {
    return new CardNumberFolder(folder, keys, () -> now);
  }

  private static void store(CardNumberStore store, String token) {
    store.store(token, CARDS.get(token).getBytes(StandardCharsets.US_ASCII)).join();
  }

  @BeforeEach
  void storeBoth() throws IOException {
    try (CardNumberFolder first = acceptor(KEYS)) {
      store(first, "a");
      store(first, "b");
    }
  }

  private Map<String, String> foundByAnother(CardKeys keys) throws IOException {
    Map<String, String> found = new HashMap<>();
    try (CardNumberFolder other = acceptor(keys)) {
      other
          .find(Set.of("a", "b", "unknown"))
          .forEach(
              (token, digits) -> found.put(token, new String(digits, StandardCharsets.US_ASCII)));
    }
    return found;
  }

  private Path file() throws IOException {
    return MemberFolders.visible(folder).get(0);
  }

  @Test
  void onlyAnAcceptorWithTheKeyReadsTheNumbers() throws IOException {
    assertThat(foundByAnother(KEYS)).isEqualTo(CARDS);
    assertThat(foundByAnother(CardKeys.create(new Random(2)))).isEmpty();
    assertThat(Files.readString(file(), StandardCharsets.ISO_8859_1))
        .doesNotContain("411111", "541333");
  }

  @Test
  void aDamagedOrTornRecordIsLostAloneAndNeverMisread() throws IOException {
    byte[] whole = Files.readAllBytes(file());
    for (int at = 0; at < whole.length; at++) {
      byte[] damaged = whole.clone();
      damaged[at] ^= 1;
      String other = at < 64 ? "b" : "a";
      Files.write(file(), damaged);
      assertThat(foundByAnother(KEYS)).isEqualTo(Map.of(other, CARDS.get(other)));
      Files.write(file(), Arrays.copyOf(whole, at));
      assertThat(foundByAnother(KEYS)).hasSize(at / 64);
    }
  }

  @Test
  void aNumberIsErasedOnceItIsOldAndNothingIsOwed() throws IOException {
    try (CardNumberFolder other = acceptor(KEYS)) {
      other.erase(now, Set.of());
      assertThat(foundByAnother(KEYS)).isEqualTo(CARDS);
      now = now.plusSeconds(600);
      other.erase(now, Set.of("b"));
      assertThat(other.find(CARDS.keySet())).containsOnlyKeys("b");
      now = now.plusSeconds(600);
      other.erase(now, Set.of());
      assertThat(other.find(CARDS.keySet())).isEmpty();
    }
    assertThat(MemberFolders.visible(folder)).isEmpty();
  }

  @Test
  void aFolderThatHasVanishedFailsUntilItIsBack(@TempDir Path elsewhere) throws IOException {
    try (CardNumberFolder store = acceptor(KEYS)) {
      store(store, "a");
      Files.move(folder, elsewhere.resolve("unmounted"));
      assertThatThrownBy(() -> store(store, "a")).hasCauseInstanceOf(IOException.class);
      assertThatThrownBy(() -> store.find(Set.of("b"))).isInstanceOf(UncheckedIOException.class);
      Files.move(elsewhere.resolve("unmounted"), folder);
      store(store, "a");
      assertThat(store.find(CARDS.keySet())).containsOnlyKeys("a", "b");
    }
  }

  @Test
  void anEmptyMountPointIsNotTheFolder(@TempDir Path elsewhere) throws IOException {
    try (CardNumberFolder store = acceptor(KEYS)) {
      var shared = store.identity();
      Files.move(folder, elsewhere.resolve("unmounted"));
      Files.createDirectory(folder);
      assertThatThrownBy(store::identity).isInstanceOf(UncheckedIOException.class);
      assertThatThrownBy(() -> store(store, "a")).hasCauseInstanceOf(IOException.class);
      assertThatThrownBy(() -> store.find(Set.of("b"))).isInstanceOf(UncheckedIOException.class);
      try (CardNumberFolder restarted = acceptor(KEYS)) {
        assertThat(restarted.identity()).isNotEqualTo(shared).isEqualTo(store.identity());
      }
    }
  }
}
