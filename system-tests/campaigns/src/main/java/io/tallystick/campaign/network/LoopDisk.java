package io.tallystick.campaign.network;

import io.tallystick.campaign.error.CampaignError;
import io.tallystick.load.process.Programs;
import io.tallystick.load.process.Required;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file system in a sparse file, whose writes can be stalled or lost. Requires permission to
 * mount.
 */
public final class LoopDisk implements AutoCloseable {
  /**
   * Thaws when its input closes, which also happens if this process is killed. No signal ends a
   * node that waits for a frozen disk.
   */
  private static final String FREEZE =
      """
      trap '' INT TERM HUP PIPE
      mountpoint -q "$1" && fsfreeze --freeze "$1" || exit
      echo
      read -r never
      fsfreeze --unfreeze "$1"
      """;

  private final Path folder;
  private Optional<Process> freezer = Optional.empty();
  private int mounts;

  public LoopDisk(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    Programs.run("mkfs.ext4", "-q", image(0), "4G");
    mount();
  }

  private String image(int number) {
    return folder + (number == 0 ? "" : "-" + number) + ".img";
  }

  private void mount() throws IOException {
    Programs.run("mount", "-o", "loop,noinit_itable", image(mounts), folder.toString());
    mounts++;
  }

  /**
   * Discards what is only in the page cache, by mounting a copy of the device over the folder. Stop
   * all writers first: their open files stay on the old device.
   */
  public void cutPower() throws IOException {
    Programs.run("cp", "--sparse=always", image(mounts - 1), image(mounts));
    mount();
  }

  public Path folder() {
    return folder;
  }

  void stall() throws IOException {
    Process process =
        new ProcessBuilder("setsid", "sh", "-c", FREEZE, "freeze", folder.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    freezer = Optional.of(process);
    Required.that(
        process.getInputStream().read() >= 0, CampaignError.NOT_FROZEN, "cannot freeze " + folder);
  }

  void resume() throws IOException {
    if (freezer.isPresent()) {
      freezer.get().getOutputStream().close();
      freezer.get().onExit().join();
      freezer = Optional.empty();
    }
  }

  @Override
  public void close() throws IOException {
    resume();
    for (; mounts > 0; mounts--) {
      Programs.run("umount", "--lazy", folder.toString());
    }
  }
}
