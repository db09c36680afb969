package io.tallystick.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.compatibility.JavaSurface;
import io.tallystick.base.compatibility.Surface;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
final class JavaSurfaceTest {
  private static final String OUTER = "io.tallystick.sample.V";

  @TempDir Path folder;

  /** Only A is listed. The last column is the first message, if there is a break. */
  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class A {}                              | class A { public int f; public void m() {} }  |
          class A { void m() {} }                 | class A {}                                    |
          class A { public int f; }               | class A { int f; }                            | A lost: f can be assigned
          class A { public int f; }               | class A { public long f; }                    | A lost: f: int
          class A { public int f; }               | class A { public final int f = 0; }           | A lost: f can be assigned
          class A { protected void m() {} }       | class A {}                                    | A lost: m() can be overridden
          class A { public void m() {} }          | class A { public final void m() {} }          | A lost: m() can be overridden
          class A { public static void m() {} }   | class A { public void m() {} }                | A lost: m(): static void
          class A {}                              | final class A {}                              | A lost: can be extended
          class A {}                              | interface A {}                                | A lost: is a class
          class A {}                              | class A<T> {}                                 | A lost: is a class
          record A(int a) {}                      | record A(int a, int b) {}                     | A lost: new(int)
          enum A { X }                            | enum A { X, Y }                               |
          enum A { X, Y }                         | enum A { X }                                  | A lost: Y: static V$A
          interface A { int m(); }                | interface A { long m(); }                     | A lost: m(): int
          interface A { Set<Long> m(); }          | interface A { Set<String> m(); }              | A lost: m(): Set<Long>
          interface A { void m(int... a); }       | interface A { void m(int[] a); }              | A lost: m(int...): void
          interface A { void m(); }               | interface A { void m() throws Exception; }    | A lost: m(): void
          interface A {}                          | interface A { default void m() {} }           |
          interface A {}                          | interface A { void m(); }                     | A now requires an implementation of m()
          interface A { default void m() {} }     | interface A { void m(); }                     | A now requires an implementation of m()
          interface A {}                          | interface A extends Runnable {}               | A now requires an implementation of run()
          abstract class A {}                     | abstract class A { protected abstract void m(); } | A now requires an implementation of m()
          interface A extends Cloneable {}        | interface A {}                                | A lost: extends Cloneable
          interface A { void m(); }               | interface A extends B {} + interface B { void m(); } |
          sealed interface A {} + enum B implements A {} | sealed interface A { int ordinal(); } + enum B implements A {} |
          interface A { Set<B> m(); } + enum B { X }     | interface A { Set<B> m(); } + enum B {}  | B lost: X: static V$B
          interface A {} + enum B { X }           | interface A {}                                |
          """)
  void findsEachKindOfBreak(String released, String current, String message) throws Exception {
    assertThat(
            surface("current", current).breaksOf(surface("released", released)).stream().limit(1))
        .isEqualTo(Stream.ofNullable(message).map(text -> OUTER + "$" + text).toList());
  }

  private Surface surface(String version, String types) throws IOException, ClassNotFoundException {
    Path classes = Files.createDirectory(folder.resolve(version));
    Path source =
        Files.writeString(
            classes.resolve("V.java"),
            "package io.tallystick.sample; import java.util.Set; public interface V { %s }"
                .formatted(types.replace(" + ", " ")));
    String[] arguments = {
      "-proc:none", "-cp", classes.toString(), "-d", classes.toString(), source.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      return JavaSurface.of(List.of(loader.loadClass(OUTER + "$A")));
    }
  }
}
