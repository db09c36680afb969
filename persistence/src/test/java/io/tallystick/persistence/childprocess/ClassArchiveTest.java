package io.tallystick.persistence.childprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JVM option for the child's archive of loaded classes. */
class ClassArchiveTest {
  private static final String MAKES_ONE = "-XX:ArchiveClassesAtExit=";
  private static final String USES_IT = "-XX:SharedArchiveFile=";
  private static final String NEITHER = "-Xshare:auto";

  @TempDir Path folder;
  private Path java;
  private List<Path> jars;

  @BeforeEach
  void aRuntimeWithAnArchiveOfItsOwn() throws IOException {
    java = Files.createDirectories(folder.resolve("runtime/bin")).resolve("java");
    Files.createFile(java);
    Path server = Files.createDirectories(folder.resolve("runtime/lib/server"));
    Files.createFile(server.resolve("classes.jsa"));
    Path jar = Files.createDirectories(folder.resolve("product/lib")).resolve("cassandra-all.jar");
    jars = List.of(Files.createFile(jar));
  }

  private ClassArchive archive(ChildFolder child) throws IOException {
    return new ClassArchive(child, java, jars);
  }

  /** Does what the child's JVM does when it exits. */
  private static void write(String option) throws IOException {
    assertThat(option).startsWith(MAKES_ONE);
    Files.createFile(Path.of(option.substring(MAKES_ONE.length()).replace("\"", "")));
  }

  @Test
  void aRuntimeWithoutAnArchiveOfItsOwnIsAskedForNone() throws Exception {
    Files.delete(folder.resolve("runtime/lib/server/classes.jsa"));
    try (ChildFolder child = ChildFolder.open(folder.resolve("child"));
        ClassArchive archive = archive(child)) {
      assertThat(archive.option(true)).isEqualTo(NEITHER);
    }
  }

  @Test
  void oneChildWritesTheArchiveAndAllDataFoldersUseIt() throws Exception {
    try (ChildFolder first = ChildFolder.open(folder.resolve("first"));
        ChildFolder second = ChildFolder.open(folder.resolve("second"))) {
      try (ClassArchive writer = archive(first);
          ClassArchive beside = archive(second)) {
        String option = writer.option(true);
        assertThat(beside.option(true)).isEqualTo(NEITHER);
        write(option);
        beside.keep();
        assertThat(beside.option(true)).isEqualTo(NEITHER);
        writer.keep();
      }
      try (ClassArchive later = archive(second)) {
        assertThat(later.option(true)).startsWith(USES_IT);
        assertThat(later.option(false)).isEqualTo(NEITHER);
      }
    }
  }

  @Test
  void anArchiveOfOtherJarsIsNotUsed() throws Exception {
    try (ChildFolder child = ChildFolder.open(folder.resolve("child"))) {
      try (ClassArchive writer = archive(child)) {
        write(writer.option(true));
        writer.keep();
      }
      Files.writeString(jars.get(0), "another version");
      try (ClassArchive later = archive(child)) {
        assertThat(later.option(true)).startsWith(MAKES_ONE);
      }
    }
  }

  @Test
  void aPackageThatNobodyMayWriteLeavesTheArchiveInTheDataFolder() throws Exception {
    jars = List.of();
    try (ChildFolder child = ChildFolder.open(folder.resolve("child"));
        ClassArchive archive = archive(child)) {
      assertThat(archive.option(true)).contains(child.run("classes.jsa").toString());
    }
  }
}
