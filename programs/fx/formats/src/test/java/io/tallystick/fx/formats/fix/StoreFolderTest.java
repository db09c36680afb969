package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.club.desk.Samples;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.FileStore;
import quickfix.FileStoreFactory;
import quickfix.MessageStore;
import quickfix.SessionID;
import quickfix.SessionSettings;

class StoreFolderTest {
  private static final SessionID ID = new SessionID("FIX.4.4", "DESK", "BANK");
  private static final InstantSource CLOCK = () -> Samples.CAPTURE;
  private static final String FIRST_FILE = "terms/1/FIX.4.4-DESK-BANK.store";

  @TempDir Path root;
  private final List<Path> setAside = new ArrayList<>();

  private StoreFolder claim() throws IOException {
    return StoreFolder.claim(root, () -> {}, CLOCK);
  }

  private StoreFile open(StoreFolder term) throws IOException {
    return term.open(ID, setAside::add);
  }

  private static String ack(int sequence) {
    return FixBank.wire("35=AR 34=" + sequence + " 58=Zürich");
  }

  /** In the order of a session that answers reports. */
  private static void acknowledge(MessageStore store, int reports) throws IOException {
    for (int report = 0; report < reports; report++) {
      store.set(store.getNextSenderMsgSeqNum(), ack(store.getNextSenderMsgSeqNum()));
      store.incrNextSenderMsgSeqNum();
      store.incrNextTargetMsgSeqNum();
    }
  }

  private static List<String> messages(MessageStore store) throws IOException {
    List<String> all = new ArrayList<>();
    store.get(1, store.getNextSenderMsgSeqNum() - 1, all);
    return all;
  }

  private static void assertHasAnswered(StoreFile store, int first, int last) throws IOException {
    assertThat(List.of(store.getNextSenderMsgSeqNum(), store.getNextTargetMsgSeqNum()))
        .containsOnly(last + 1);
    assertThat(messages(store))
        .isEqualTo(IntStream.rangeClosed(first, last).mapToObj(StoreFolderTest::ack).toList());
  }

  @Test
  void aFormerHolderNeitherSendsNorChangesItsSuccessorsStore() throws IOException {
    StoreFolder first = claim();
    try (StoreFile former = open(first)) {
      acknowledge(former, 3);
      first.commit(former);
      StoreFolder second = claim();
      former.reset();
      acknowledge(former, 1);
      assertThatThrownBy(() -> first.commit(former)).hasMessageContaining("taken over");
      try (StoreFile store = open(second)) {
        assertHasAnswered(store, 1, 3);
      }
    }
    assertThat(root.resolve("terms/1")).doesNotExist();
  }

  @Test
  void aTermThatEndedBeforeItsCopyLosesNoSession() throws IOException {
    try (StoreFile store = open(claim())) {
      acknowledge(store, 3);
    }
    Files.createDirectory(root.resolve("terms/2"));
    try (StoreFile store = open(claim())) {
      assertHasAnswered(store, 1, 3);
    }
  }

  @Test
  void aServerThatPausesInItsClaimDoesNotOvertakeItsSuccessor() throws IOException {
    List<StoreFolder> successor = new ArrayList<>();
    Runnable pause = () -> assertThatCode(() -> successor.add(claim())).doesNotThrowAnyException();
    assertThatThrownBy(() -> StoreFolder.claim(root, pause, CLOCK))
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThat(successor.get(0).isNewest()).isTrue();
  }

  @Test
  void whateverBecomesOfUnforcedBytesEachCountedReportHasItsAcknowledgement() throws IOException {
    StoreFolder term = claim();
    Path file = root.resolve(FIRST_FILE);
    int forced;
    try (StoreFile store = open(term)) {
      acknowledge(store, 2);
      term.commit(store);
      forced = (int) Files.size(file);
      acknowledge(store, 3);
    }
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(1);
    for (int at = forced; at < whole.length; at++) {
      byte[] cut = Arrays.copyOf(whole, at);
      byte[] changed = whole.clone();
      changed[at] = (byte) (changed[at] + 1 + random.nextInt(255));
      for (byte[] left : List.of(cut, Arrays.copyOf(cut, whole.length), changed)) {
        Files.write(file, left);
        int next;
        try (StoreFile store = open(term)) {
          next = store.getNextSenderMsgSeqNum();
          assertThat(store.getNextTargetMsgSeqNum()).isBetween(3, next);
          store.setNextTargetMsgSeqNum(next);
          acknowledge(store, 1);
        }
        try (StoreFile store = open(term)) {
          assertHasAnswered(store, 1, next);
        }
      }
    }
    assertThat(setAside).isEmpty();
  }

  @Test
  void aSessionThatIsNeverResetKeepsOnlyWhatItCanResend() throws IOException {
    StoreFolder term = claim();
    try (StoreFile store = open(term)) {
      acknowledge(store, 40_000);
      long before = Files.size(root.resolve(FIRST_FILE));
      term.commit(store);
      assertThat(Files.size(root.resolve(FIRST_FILE))).isLessThan(before / 2);
      acknowledge(store, 1);
    }
    try (StoreFile store = open(claim())) {
      assertHasAnswered(store, 20_002, 40_001);
    }
  }

  @Test
  void aResetSurvivesATakeover() throws IOException {
    try (StoreFile store = open(claim())) {
      acknowledge(store, 5);
      store.reset();
      acknowledge(store, 1);
    }
    try (StoreFile store = open(claim())) {
      assertHasAnswered(store, 1, 1);
    }
  }

  @Test
  void aFileWithoutItsBeginningIsSetAside() throws IOException {
    StoreFolder term = claim();
    Files.writeString(root.resolve(FIRST_FILE), "not a store, but long enough for one");
    try (StoreFile store = open(term)) {
      assertHasAnswered(store, 1, 0);
    }
    assertThat(setAside).containsExactly(root.resolve("FIX.4.4-DESK-BANK.store.damaged-1"));
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 5"})
  void theFilesOfAnEarlierReleaseAreTakenOverOnce(boolean areMessagesLost, int firstKept)
      throws IOException {
    SessionSettings settings = new SessionSettings();
    settings.setString(ID, FileStoreFactory.SETTING_FILE_STORE_PATH, root.toString());
    Date created;
    try (FileStore former = (FileStore) new FileStoreFactory(settings).create(ID)) {
      acknowledge(former, 4);
      created = former.getCreationTime();
    }
    if (areMessagesLost) {
      Files.write(root.resolve("FIX.4.4-DESK-BANK.body"), new byte[0]);
    }
    try (StoreFile store = open(claim())) {
      acknowledge(store, 1);
    }
    try (StoreFile store = open(claim())) {
      assertHasAnswered(store, firstKept, 5);
      assertThat(store.getCreationTime()).isEqualTo(created);
    }
  }
}
