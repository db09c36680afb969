package io.tallystick.recovery.mirror;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.protocol.Id;
import io.tallystick.storage.folder.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The folder {@code mirror/} of a data folder. Every write is durable on return. */
public final class MirrorFiles {
  private final FileAccess files = FileAccess.standard();
  private final NodeFolder data;
  private final Path state;
  private final Path policies;

  public MirrorFiles(NodeFolder data) {
    this.data = data;
    this.state = data.mirror().resolve("state");
    this.policies = data.mirror().resolve("policies");
  }

  /** Marks the data folder as a mirror. */
  void create() {
    try {
      files.makeFolder(policies);
      files.forceFolder(data.mirror());
      files.forceFolder(data.root());
    } catch (IOException e) {
      throw StorageFailure.writing(policies, e);
    }
  }

  /** Empty if it is missing or damaged. The mirror then reads its archive from the first pack. */
  public Optional<MirrorState> state() {
    return readUnlessDamaged(state).map(MirrorState::decode);
  }

  void write(MirrorState next) {
    ChecksummedFile.write(files, state, next.encode());
  }

  /** The newest capture of a guarded account's journal. */
  public Optional<byte[]> capture(Id account) {
    return readUnlessDamaged(policies.resolve(account.toHex()));
  }

  /** A node captures all accounts again every day, and few of them have changed. */
  void write(Id account, byte[] capture) {
    if (capture(account).filter(known -> Arrays.equals(known, capture)).isEmpty()) {
      ChecksummedFile.write(files, policies.resolve(account.toHex()), capture);
    }
  }

  private Optional<byte[]> readUnlessDamaged(Path file) {
    try {
      return ChecksummedFile.read(files, file);
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.DAMAGED) {
        throw problem;
      }
      return Optional.empty();
    }
  }
}
