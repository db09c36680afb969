package io.tallystick.recovery;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.tallystick.base.TallystickException;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.KnownArchive;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.journal.JournalSessions;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.protocol.Restores;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.mirror.MirrorState;
import io.tallystick.recovery.options.Until;
import io.tallystick.storage.archive.ArchiveSource;
import io.tallystick.storage.archive.EpochArchives;
import io.tallystick.storage.folder.EpochNames;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.VerifyJournal;
import io.tallystick.storage.lifecycle.Teardown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The sources of one recovery, open for reading. */
final class Sources implements AutoCloseable {
  /**
   * A configured source that has nothing to read.
   *
   * @param problem empty if it is missing, empty or ignored, rather than out of reach
   */
  record Absent(String name, String place, String why, Optional<TallystickException> problem) {}

  /** Time that a node may take to copy a pack to S3, ms. */
  private static final long COPY_MS = 2_000;

  /** The longest watch for a writer of a copy, whatever {@code archive.interval} is, ms. */
  private static final long WATCH_MS_MAX = 30_000;

  private final NodeConfiguration configuration;
  private final NodeSettings settings;
  private final Until until;
  private final Set<String> ignored;
  private final Teardown stores = new Teardown();
  private final Teardown cassandra = new Teardown();
  private final List<FolderSource> folders = new ArrayList<>();
  private final List<PackSource> archives = new ArrayList<>();
  private final List<JournalSource> journals = new ArrayList<>();
  private final List<Absent> absent = new ArrayList<>();
  private boolean promotesMirror;
  private boolean lacksJournal;

  /** That of the data folder. */
  private Optional<MirrorState> mirror = Optional.empty();

  private Optional<CqlSession> session = Optional.empty();

  Sources(NodeConfiguration configuration, Until until, Set<String> ignored) {
    this.configuration = configuration;
    this.settings = configuration.settings();
    this.until = until;
    this.ignored = ignored;
  }

  /** The data folder, and what an interrupted recovery has set aside from it. */
  void addOwn(NodeFolder data) {
    folders.add(new FolderSource(FolderSource.OWN, data, settings));
    SetAside.unfinished(data).forEach(this::addFolder);
    promotesMirror =
        data.isMirror() || SetAside.unfinished(data).stream().anyMatch(NodeFolder::isMirror);
    mirror = own().mirror();
  }

  /** Whether the data folder is a mirror, or was one before an interrupted recovery. */
  boolean promotesMirror() {
    return promotesMirror;
  }

  void addFolder(NodeFolder folder) {
    if (folders.stream().noneMatch(known -> known.folder().equals(folder))) {
      folders.add(new FolderSource(folder.root().toString(), folder, settings));
    }
  }

  /**
   * @param download wraps the copy if no local archive has packs
   */
  void addConfiguredArchives(UnaryOperator<PackStore> download) {
    Optional<String> folder = settings.archive().folder().map(Path::toString).map(this::current);
    Optional<String> copy = settings.archive().copy().map(this::current);
    folder.ifPresent(root -> addArchive(PackSource.ARCHIVE, root, UnaryOperator.identity()));
    copy.ifPresent(address -> addArchive(PackSource.COPY, address, ifFirst(download)));
    Optional<String> mirrored = mirror.map(MirrorState::archive);
    if (mirrored.isPresent() && !mirrored.equals(folder) && !mirrored.equals(copy)) {
      addArchive(PackSource.MIRRORED, mirrored.get(), UnaryOperator.identity());
      archives.stream()
          .filter(packs -> packs.name().equals(PackSource.MIRRORED))
          .findFirst()
          .ifPresent(this::addSuccessorOf);
    }
  }

  /** Only the first archive with packs is read twice, so only its downloads are kept. */
  private UnaryOperator<PackStore> ifFirst(UnaryOperator<PackStore> download) {
    return archives.isEmpty() ? download : UnaryOperator.identity();
  }

  /**
   * A mirror lacks the settings of earlier recoveries, but has followed the archive that they
   * chose. Until that has a batch of its own epoch, it may lack history that the former one has.
   */
  private String current(String configured) {
    return mirror
        .filter(state -> state.end().head().epoch() == state.epoch())
        .map(MirrorState::archive)
        .filter(address -> EpochArchives.areRelated(address, configured))
        .orElse(configured);
  }

  /**
   * @param reading returns what to read in place of an archive that has packs
   */
  private void addArchive(String name, String address, UnaryOperator<PackStore> reading) {
    if (isIgnored(name, address)) {
      return;
    }
    try {
      packsAt(name, address, reading)
          .ifPresentOrElse(
              archives::add,
              () -> absent.add(new Absent(name, address, "no packs", Optional.empty())));
    } catch (TallystickException problem) {
      absent.add(new Absent(name, address, problem.getMessage(), Optional.of(problem)));
    }
  }

  /**
   * Adds another node's archive or copy under its address, and what has replaced it.
   *
   * @throws TallystickException if it has no packs, or cannot be read
   */
  void addFurtherArchive(String address, UnaryOperator<PackStore> download) {
    if (archives.stream().noneMatch(known -> known.place().equals(address))) {
      PackSource packs =
          packsAt(address, address, ifFirst(download))
              .orElseThrow(() -> ArchiveSource.missing(address));
      archives.add(packs);
      addSuccessorOf(packs);
    }
  }

  private Optional<PackSource> packsAt(
      String name, String address, UnaryOperator<PackStore> reading) {
    if (!address.contains("://") && !Files.isDirectory(Path.of(address))) {
      return Optional.empty();
    }
    PackStore store = ArchiveSource.open(address, settings);
    stores.add(address, store);
    return store.newest() == 0
        ? Optional.empty()
        : Optional.of(new PackSource(name, reading.apply(store), until));
  }

  /** The external Cassandra, or the child of the first folder that has one. */
  void addJournal(CassandraChoice choice, List<NodeFolder> candidates) {
    if (choice.mode() == CassandraChoice.Mode.NONE || isIgnored(JournalSource.NAME, "")) {
      return;
    }
    NodeFolder home =
        candidates.stream()
            .filter(NodeFolder::hasCurrentChild)
            .findFirst()
            .orElse(candidates.get(0));
    try {
      VerifyJournal journal = VerifyJournal.open(choice, configuration, home, new ArrayList<>());
      cassandra.add("Cassandra", journal);
      if (!journal.isThere()) {
        String place = home.cassandra().toString();
        absent.add(new Absent(JournalSource.NAME, place, "missing", Optional.empty()));
        lacksJournal = candidates.stream().anyMatch(VerifyJournal::wasWrittenBy);
        return;
      }
      session = Optional.of(JournalSessions.open(journal.settings()));
      cassandra.add("Cassandra's session", session.get());
      journals.add(journalIn(JournalSource.NAME, journal.settings()));
    } catch (TallystickException problem) {
      absent.add(new Absent(JournalSource.NAME, "", problem.getMessage(), Optional.of(problem)));
    } catch (DriverException problem) {
      TallystickException failure = unreadable(problem);
      absent.add(new Absent(JournalSource.NAME, "", failure.getMessage(), Optional.of(failure)));
    }
  }

  /** Whether a folder's node wrote a journal that is neither in a folder nor in the options. */
  boolean lacksJournal() {
    return lacksJournal;
  }

  static TallystickException unreadable(DriverException problem) {
    return RecoveryError.JOURNAL_UNREADABLE.error(
        "the journal cannot be read: " + problem.getMessage(), problem);
  }

  private JournalSource journalIn(String name, JournalSettings keyspaces) {
    return new JournalSource(name, session.orElseThrow(), keyspaces, settings.group().name());
  }

  private boolean isIgnored(String name, String place) {
    return ignored.contains(name)
        && absent.add(new Absent(name, place, "ignored", Optional.empty()));
  }

  /**
   * Adds the archives and keyspaces that later recoveries have chosen. Settings from before such a
   * recovery would otherwise bring back a history that has ended.
   */
  void addSuccessors() {
    long epoch = epoch();
    for (int misses = 0; misses < EpochArchives.LATER_EPOCHS_TRIED; ) {
      epoch = Restores.nextEpoch(epoch);
      int before = all().size();
      addSuccessor(PackSource.ARCHIVE, settings.archive().folder().map(Path::toString), epoch);
      addSuccessor(PackSource.COPY, settings.archive().copy(), epoch);
      if (journal().isPresent()) {
        JournalSettings own = journal().get().settings();
        JournalSource later =
            journalIn(
                JournalSource.NAME + '-' + epoch,
                own.withKeyspaces(
                    EpochNames.keyspace(own.keyspace(), epoch),
                    EpochNames.keyspace(own.entityKeyspace(), epoch)));
        later.newest().ifPresent(row -> journals.add(later));
      }
      misses = all().size() > before ? 0 : misses + 1;
    }
  }

  /** The same for an archive that the settings need not name. */
  private void addSuccessorOf(PackSource former) {
    EpochArchives.successor(former.place(), former.epoch(), settings)
        .filter(later -> archives.stream().noneMatch(one -> one.place().equals(later.address())))
        .ifPresent(
            later ->
                addArchive(
                    former.isOwn() ? former.name() + '-' + later.epoch() : later.address(),
                    later.address(),
                    UnaryOperator.identity()));
  }

  private void addSuccessor(String name, Optional<String> configured, long epoch) {
    boolean isOutOfReach = absent(name).flatMap(Absent::problem).isPresent();
    if (!isOutOfReach && !ignored.contains(name)) {
      configured
          .map(address -> EpochArchives.place(address, epoch))
          .filter(later -> archives.stream().noneMatch(known -> known.place().equals(later)))
          .flatMap(later -> packsAt(name + '-' + epoch, later, UnaryOperator.identity()))
          .ifPresent(archives::add);
    }
  }

  /** The archive that has no packs, although another source shows that it had some. */
  Optional<Absent> emptiedArchive() {
    return absent.stream()
        .filter(one -> one.problem().isEmpty() && !ignored.contains(one.name()))
        .filter(one -> promotesMirror ? wasMirrored(one) : hadPacks(one))
        .findFirst();
  }

  private boolean wasMirrored(Absent empty) {
    return mirror.filter(state -> state.archive().equals(empty.place())).isPresent();
  }

  private boolean hadPacks(Absent empty) {
    return empty.name().equals(PackSource.ARCHIVE)
        && archives.stream().noneMatch(one -> one.name().startsWith(PackSource.ARCHIVE))
        && (archives.stream().anyMatch(PackSource::isOwn)
            || folders.stream()
                .map(one -> KnownArchive.addressOf(one.folder().segments(), FileAccess.standard()))
                .anyMatch(Optional::isPresent));
  }

  /**
   * The places that a running node writes. Takes a few seconds. The lock of a dead process is
   * released, and its lease is not renewed, so neither counts.
   */
  List<String> written() {
    long watchMs = Math.min(WATCH_MS_MAX, settings.archive().intervalMs() + COPY_MS);
    List<String> places = new ArrayList<>();
    journals.stream()
        .filter(JournalSource::isWritten)
        .forEach(journal -> places.add("the journal in " + journal.place()));
    // Also an archive that is ignored or empty: a new epoch would write into its folder.
    Stream.concat(
            settings.archive().folder().map(Path::toString).stream(),
            archives.stream().map(PackSource::place))
        .filter(place -> !place.contains("://"))
        .map(place -> Path.of(place).toAbsolutePath().normalize())
        .distinct()
        .filter(DataFolderLock::isHeld)
        .forEach(folder -> places.add("the archive " + folder));
    archives.stream()
        .filter(packs -> packs.place().contains("://") && packs.hasGrown(watchMs))
        .forEach(packs -> places.add("the copy " + packs.place()));
    return places;
  }

  /** Whether a source that is not known to be of an earlier epoch was written by a cluster. */
  boolean showCluster(long epoch) {
    return all().stream()
        .filter(source -> source.epoch() == 0 || source.epoch() >= epoch)
        .anyMatch(Source::isOfCluster);
  }

  /** The cheapest to read first. */
  List<Source> all() {
    return Stream.of(folders, archives, journals).<Source>flatMap(List::stream).toList();
  }

  /** The newest epoch that any source names. */
  long epoch() {
    return all().stream().mapToLong(Source::epoch).max().orElse(0);
  }

  FolderSource own() {
    return folders.get(0);
  }

  List<FolderSource> folders() {
    return List.copyOf(folders);
  }

  List<PackSource> archives() {
    return List.copyOf(archives);
  }

  List<JournalSource> journals() {
    return List.copyOf(journals);
  }

  /** The journal in the configured keyspace, if Cassandra responds. */
  Optional<JournalSource> journal() {
    return journals.stream().findFirst();
  }

  Optional<Source> named(String name) {
    return all().stream().filter(source -> source.name().equals(name)).findFirst();
  }

  List<Absent> absent() {
    return List.copyOf(absent);
  }

  Optional<Absent> absent(String name) {
    return absent.stream().filter(one -> one.name().equals(name)).findFirst();
  }

  /** Also stops a child Cassandra that was started for reading. */
  void closeJournals() {
    journals.forEach(JournalSource::close);
    journals.clear();
    cassandra.run();
  }

  @Override
  public void close() {
    folders.forEach(FolderSource::close);
    stores.run();
    closeJournals();
  }
}
