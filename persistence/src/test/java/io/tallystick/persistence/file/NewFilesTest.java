package io.tallystick.persistence.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewFilesTest {
  private static final int SERVICE = 65_534;

  @TempDir Path folder;
  private Path data;
  private Path earlier;

  @BeforeEach
  void giveTheFolderToTheService() throws IOException {
    Assumptions.assumeTrue(
        System.getProperty("user.name").equals("root"), "only root can give files away");
    data = Files.setAttribute(Files.createDirectory(folder.resolve("data")), "unix:uid", SERVICE);
    earlier = Files.createFile(data.resolve("earlier"));
  }

  private static void assertOwner(int uid, Path... files) throws IOException {
    for (Path file : files) {
      assertThat(Files.getAttribute(file, "unix:uid")).as("%s", file).isEqualTo(uid);
    }
  }

  @Test
  void onlyNewFilesWithinTheFolderChangeTheirOwner() throws IOException {
    Path outside = Files.createFile(folder.resolve("outside"));
    try (NewFiles created = NewFiles.in(data, data)) {
      Files.createFile(Files.createDirectory(data.resolve("log")).resolve("1"));
      Files.createSymbolicLink(data.resolve("symbolic"), folder);
      Files.createLink(data.resolve("hard"), outside);
    }

    assertOwner(SERVICE, data.resolve("log"), data.resolve("log/1"));
    assertOwner(0, earlier, outside, folder);
  }

  @Test
  void aRepeatAlsoHandsOverTheFilesOfTheInterruptedRun() throws IOException {
    NewFiles.includingEarlier(data).close();

    assertOwner(SERVICE, earlier);
  }
}
