package io.tallystick.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.TestNode;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example in docs/client.md compiles, and behaves as described. */
class ClientPageTest {
  private static final Path PAGE = Path.of("..", "docs", "client.md");

  @TempDir Path folder;

  @Test
  void theExampleCompilesAndPaysOnce() throws Exception {
    String page = Files.readString(PAGE);
    int begin = page.indexOf("```java\n") + "```java\n".length();
    Path source = folder.resolve("PayInvoice.java");
    Files.writeString(source, page.substring(begin, page.indexOf("```", begin)));
    Path classes = Files.createDirectory(folder.resolve("classes"));
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    String path = System.getProperty("java.class.path");
    String surefire = System.getProperty("surefire.test.class.path", "");
    assertThat(
            compiler.run(
                null,
                null,
                null,
                "-proc:none",
                "-d",
                classes.toString(),
                "-cp",
                path + File.pathSeparator + surefire,
                source.toString()))
        .isZero();
    try (TestNode node = TestNode.in(folder.resolve("node")).embed();
        URLClassLoader loader =
            new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      Class<?> example = loader.loadClass("io.tallystick.examples.PayInvoice");
      assertThat(run(example, node.url().toString())).isEqualTo("created 1250");
      assertThat(run(example, node.url().toString())).isEqualTo("exists 1250");
    }
  }

  private static String run(Class<?> example, String url) throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      example.getMethod("main", String[].class).invoke(null, (Object) new String[] {url});
    } finally {
      System.setOut(before);
    }
    return printed.toString(StandardCharsets.UTF_8).strip().replaceAll("\\s+", " ");
  }
}
