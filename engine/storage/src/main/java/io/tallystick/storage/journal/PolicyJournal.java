package io.tallystick.storage.journal;

import io.tallystick.account.guard.CarriedPolicies;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.account.journal.FileJournal;
import io.tallystick.account.journal.NoJournal;
import io.tallystick.persistence.entity.EntityHost;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.lifecycle.Teardown;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Selects the storage for guarded accounts' policies. */
public final class PolicyJournal {
  private PolicyJournal() {}

  /**
   * Cassandra if there is one; otherwise files on a single node; otherwise none. A single node that
   * gets a Cassandra copies its policies from the files.
   */
  public static EntityJournal of(
      NodeCassandra cassandra,
      boolean alone,
      NodeFolder folder,
      GroupIdentity group,
      Teardown teardown) {
    if (cassandra != null) {
      EntityHost host = new EntityHost(cassandra.settings());
      teardown.add("entity journal", host);
      EntityJournal shared = shared(host, group.name(), group.id());
      return alone && Files.exists(folder.policies())
          ? new CarriedPolicies(shared, files(folder, teardown))
          : shared;
    }
    return alone ? files(folder, teardown) : new NoJournal();
  }

  /** A group's policies in Cassandra. */
  public static EntityJournal shared(EntityHost host, String groupName, UUID groupId) {
    return new Shared(host, groupName + "|" + groupId);
  }

  private static FileJournal files(NodeFolder folder, Teardown teardown) {
    FileJournal files = new FileJournal(folder.policies(), FileAccess.standard());
    teardown.add("policies", files);
    return files;
  }

  /** The journal of a group in a shared Cassandra. */
  private record Shared(EntityHost host, String group) implements EntityJournal {
    @Override
    public CompletionStage<Opened> open(String id) {
      return host.open(group + "|" + id).thenApply(InCassandra::new);
    }

    @Override
    public CompletionStage<Opened> read(String id) {
      return host.read(group + "|" + id).thenApply(InCassandra::new);
    }

    @Override
    public CompletionStage<Long> noteWaiting(String id, long untilMs) {
      return host.noteWaiting(group, id, untilMs);
    }

    @Override
    public CompletionStage<Set<String>> waiting() {
      return host.waiting(group);
    }
  }

  private record InCassandra(EntityHost.Handle handle) implements EntityJournal.Opened {
    @Override
    public Optional<byte[]> snapshot() {
      return handle.snapshot();
    }

    @Override
    public List<byte[]> events() {
      return handle.events();
    }

    @Override
    public int sinceSnapshot() {
      return handle.sinceSnapshot();
    }

    @Override
    public CompletionStage<Void> append(byte[] event, Optional<byte[]> snapshot) {
      return handle.append(event, snapshot);
    }

    @Override
    public void close() {
      handle.close();
    }
  }
}
