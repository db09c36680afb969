package io.tallystick.fx.formats.fix;

import io.tallystick.base.WholeFile;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import quickfix.FileStore;
import quickfix.FileStoreFactory;
import quickfix.FileUtil;
import quickfix.SessionID;
import quickfix.SessionSettings;

/**
 * One term's copy of the sessions' stores, in {@code terms/NUMBER}. The numbers count the folders,
 * because a recovery can set the ledger's own count back.
 *
 * <p>Invariant: the newest copy has every message that any server has sent. A new holder creates
 * its folder before it copies, and a sender checks for a newer folder after it has forced its
 * store. So either the copy has the message, or the message is not sent.
 */
final class StoreFolder {
  private static final String TERMS = "terms";
  private static final String ENDING = ".store";
  private static final String STATE_ENDING = ".state";

  private final Path root;
  private final Path own;
  private final InstantSource clock;

  private StoreFolder(Path root, Path own, InstantSource clock) {
    this.root = root;
    this.own = own;
    this.clock = clock;
  }

  /**
   * Begins a term with a copy of the latest stores.
   *
   * @param confirmLease fails unless this server is active. It runs after the number is chosen, so
   *     a server that pauses here cannot take a higher number than its successor
   */
  static StoreFolder claim(Path root, Runnable confirmLease, InstantSource clock)
      throws IOException {
    Path terms = Files.createDirectories(root.resolve(TERMS));
    NavigableMap<Long, Path> earlier = terms(root);
    confirmLease.run();
    Path own =
        Files.createDirectory(
            terms.resolve(Long.toString(earlier.isEmpty() ? 1 : earlier.lastKey() + 1)));
    for (Path changed : List.of(terms, root, root.toAbsolutePath().getParent())) {
      WholeFile.force(changed);
    }
    // A term that ended during its copy lacks some sessions.
    Map<Path, Path> latest = new HashMap<>();
    for (Path term : earlier.values()) {
      MemberFolders.visible(term).forEach(file -> latest.put(file.getFileName(), file));
    }
    for (Path file : latest.values()) {
      WholeFile.write(own.resolve(file.getFileName()), out -> Files.copy(file, out));
    }
    earlier.values().forEach(StoreFolder::discard);
    return new StoreFolder(root, own, clock);
  }

  private static NavigableMap<Long, Path> terms(Path root) throws IOException {
    NavigableMap<Long, Path> terms = new TreeMap<>();
    for (Path folder : MemberFolders.visible(root.resolve(TERMS))) {
      String name = folder.getFileName().toString();
      if (name.matches("[0-9]{1,18}")) {
        terms.put(Long.parseLong(name), folder);
      }
    }
    return terms;
  }

  private static void discard(Path term) {
    try (Stream<Path> files = Files.list(term)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
      Files.delete(term);
    } catch (IOException | UncheckedIOException stillInUse) {
      // The next term tries again.
    }
  }

  boolean isNewest() throws IOException {
    NavigableMap<Long, Path> terms = terms(root);
    return !terms.isEmpty() && terms.lastEntry().getValue().equals(own);
  }

  /** Returns once the messages in a store may be sent. */
  void commit(StoreFile store) throws IOException {
    store.force();
    if (!isNewest()) {
      throw new IOException("another server has taken over the sessions");
    }
  }

  /**
   * @param setAside receives the new name of each damaged file
   */
  StoreFile open(SessionID session, Consumer<Path> setAside) throws IOException {
    Path file = own.resolve(FileUtil.sessionIdFileName(session) + ENDING);
    if (Files.notExists(file)) {
      create(file, session, setAside);
    }
    try {
      return new StoreFile(file, clock);
    } catch (StoreFile.Damaged e) {
      setAside.accept(Files.copy(file, DamagedStore.freeName(root.resolve(file.getFileName()))));
      StoreFile.writeEmpty(file, clock);
      return new StoreFile(file, clock);
    }
  }

  /** The file of a {@link VenueState}. */
  Path stateFile(SessionID session) {
    return own.resolve(FileUtil.sessionIdFileName(session) + STATE_ENDING);
  }

  List<Path> stateFilesExcept(List<SessionID> sessions) throws IOException {
    List<Path> excepted = sessions.stream().map(this::stateFile).toList();
    return MemberFolders.visible(own).stream()
        .filter(file -> file.toString().endsWith(STATE_ENDING) && !excepted.contains(file))
        .toList();
  }

  /** Releases up to 0.6 kept QuickFIX/J's files in the root. They are read once, and stay. */
  private void create(Path file, SessionID session, Consumer<Path> setAside) throws IOException {
    if (Files.notExists(root.resolve(FileUtil.sessionIdFileName(session) + ".senderseqnums"))) {
      StoreFile.writeEmpty(file, clock);
      return;
    }
    DamagedStore.setAside(root, session).forEach(setAside);
    SessionSettings settings = new SessionSettings();
    settings.setString(session, FileStoreFactory.SETTING_FILE_STORE_PATH, root.toString());
    try (FileStore former = (FileStore) new FileStoreFactory(settings).create(session)) {
      StoreFile.write(file, former);
    }
  }
}
