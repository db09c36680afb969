package io.tallystick.campaign.bench;

import io.tallystick.load.process.Programs;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** A separate in-memory file system whose size can be changed. Requires permission to mount. */
public final class Mounts implements AutoCloseable {
  private final Path folder;
  private final Thread onExit = new Thread(this::abandon, "unmount");

  private Mounts(Path folder) {
    this.folder = folder;
  }

  /** Mounts the file system; fails with the system's error message. */
  public static Mounts memory(Path folder, int megabytes) throws IOException {
    Files.createDirectories(folder);
    Programs.run(
        "mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", folder.toString());
    Mounts mount = new Mounts(folder);
    Runtime.getRuntime().addShutdownHook(mount.onExit);
    return mount;
  }

  /** Shrinks the file system, so that only this many megabytes are free. */
  public void leaveFree(int megabytes) throws IOException {
    FileStore store = Files.getFileStore(folder);
    long usedMb = ((store.getTotalSpace() - store.getUnallocatedSpace()) >> 20) + 1;
    remount("size=" + (usedMb + megabytes) + "m");
  }

  /** Changes the size, or whether it is writable. */
  public void remount(String mountOptions) throws IOException {
    Programs.run("mount", "-o", "remount," + mountOptions, folder.toString());
  }

  /** On Ctrl-C during a run: the memory is freed as soon as the last node has exited. */
  private void abandon() {
    try {
      Programs.run("umount", "--lazy", folder.toString());
    } catch (IOException left) {
      System.err.println("cannot unmount " + folder + ": " + left.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    Programs.run("umount", folder.toString());
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException ending) {
      // The hook may find that the file system is already unmounted.
      return;
    }
  }
}
