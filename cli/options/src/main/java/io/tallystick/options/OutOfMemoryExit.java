package io.tallystick.options;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Halts a server with {@link InternalErrors#EXIT_CODE} at the JVM's first {@link OutOfMemoryError},
 * even if a library catches it. The launcher makes the JVM write a byte to a pipe at that moment.
 * Everything is allocated beforehand, since the heap may stay full.
 */
public final class OutOfMemoryExit {
  private static final String PIPE_PROPERTY = "io.tallystick.outOfMemoryPipe";
  private static final int MIB_SHIFT = 20;

  private final Runtime runtime = Runtime.getRuntime();
  private final FileOutputStream err = new FileOutputStream(FileDescriptor.err);
  private final ByteBuffer signal = ByteBuffer.allocateDirect(1);
  private final FileChannel pipe;
  private final byte[] message;

  private OutOfMemoryExit(FileChannel pipe) {
    this.pipe = pipe;
    this.message =
        ("ERROR out_of_memory: the JVM ran out of memory, with a heap of "
                + (runtime.maxMemory() >> MIB_SHIFT)
                + " MiB. Raise -Xmx in TALLYSTICK_JAVA_OPTS; see docs/operate/sizing.md.\n")
            .getBytes(StandardCharsets.UTF_8);
  }

  /** Does nothing unless the launcher has opened a pipe. */
  public static void install() {
    String path = System.getProperty(PIPE_PROPERTY);
    if (path == null) {
      return;
    }
    try {
      new OutOfMemoryExit(FileChannel.open(Path.of(path))).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void start() throws IOException {
    // Links the write while that can still allocate.
    err.write(message, 0, 0);
    Thread watcher = new Thread(this::watch, "out-of-memory");
    watcher.setDaemon(true);
    watcher.start();
    // HotSpot's exit waits 300 ms for a thread that is blocked in a read.
    runtime.addShutdownHook(new Thread(watcher::interrupt, "out-of-memory-stop"));
  }

  private void watch() {
    boolean isExhausted = true;
    try {
      isExhausted = pipe.read(signal) > 0;
    } catch (IOException stopped) {
      isExhausted = signal.position() > 0;
    } finally {
      // Also if this thread itself ran out of memory.
      if (isExhausted) {
        halt();
      }
    }
  }

  private void halt() {
    try {
      err.write(message, 0, message.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      runtime.halt(InternalErrors.EXIT_CODE);
    }
  }
}
