package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.options.OutOfMemoryExit;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that runs out of memory exits with 12, so that no supervisor restarts it. */
@Tag("packages")
class OutOfMemoryTest {
  @TempDir Path folder;

  @Test
  void aNodeWhoseHeapIsTooSmall() {
    Ran ran =
        Launcher.in(folder)
            .with("TALLYSTICK_JAVA_OPTS", Launcher.JAVA_OPTIONS + " -Xmx16m")
            .run("start", "--without-cassandra", "--port", 0);

    assertThat(ran.exits(12).text()).contains("OutOfMemoryError");
  }

  @Test
  void alsoIfTheErrorIsCaughtAndTheHeapStaysFull() {
    // The first class on Java's command line is the one that runs.
    String options =
        "-Xms16m -Xmx16m -cp " + System.getProperty("java.class.path") + " " + Leak.class.getName();

    Ran ran = Launcher.in(folder).with("TALLYSTICK_JAVA_OPTS", options).run("start");

    assertThat(ran.exits(12).err()).contains("out_of_memory", "Raise -Xmx");
  }

  /** Fills the heap, and hides the error as a library might. */
  public static final class Leak {
    private Object[] chain;

    public static void main(String[] arguments) {
      OutOfMemoryExit.install();
      LockSupport.parkNanos(1);
      Leak leak = new Leak();
      while (true) {
        try {
          leak.chain = new Object[] {leak.chain};
        } catch (OutOfMemoryError hidden) {
          LockSupport.park();
        }
      }
    }
  }
}
