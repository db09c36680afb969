package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.FileStore;
import quickfix.FileStoreFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;

class DamagedStoreTest {
  private static final SessionID ID = new SessionID("FIX.4.4", "DESK", "BANK");

  @TempDir Path folder;

  private FileStore open() {
    SessionSettings settings = new SessionSettings();
    settings.setString(ID, FileStoreFactory.SETTING_FILE_STORE_PATH, folder.toString());
    return (FileStore) new FileStoreFactory(settings).create(ID);
  }

  @ParameterizedTest
  @CsvSource({"header, 17", "session, 17", "senderseqnums, 17", "targetseqnums, 1"})
  void onlyATornFileIsSetAsideAndTheStoreOpens(String ending, int expectedOfBank)
      throws IOException {
    Path file = folder.resolve("FIX.4.4-DESK-BANK." + ending);
    for (int time = 1; time <= 2; time++) {
      try (FileStore store = open()) {
        store.set(1, "message");
        store.setNextSenderMsgSeqNum(12);
        store.setNextTargetMsgSeqNum(17);
      }
      assertThat(DamagedStore.setAside(folder, ID)).isEmpty();
      byte[] whole = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(whole, whole.length - 1));
      assertThatThrownBy(this::open).hasCauseInstanceOf(IOException.class);

      assertThat(DamagedStore.setAside(folder, ID))
          .containsExactly(Path.of(file + ".damaged-" + time));
      try (FileStore store = open()) {
        assertThat(store.getNextTargetMsgSeqNum()).isEqualTo(expectedOfBank);
      }
    }
  }
}
