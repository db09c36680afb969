package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.DeskBank;
import java.nio.file.Path;
import java.time.InstantSource;

/** Opens a desk as its commands do, for tests outside this package. */
public final class FolderOfDesk {
  private FolderOfDesk() {}

  public static DeskBank.Opening opening(Path folder, InstantSource clock) {
    return new DeskOfFolder(new DeskFolder(folder), clock);
  }
}
