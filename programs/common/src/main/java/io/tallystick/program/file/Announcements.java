package io.tallystick.program.file;

import io.tallystick.base.WholeFile;
import io.tallystick.program.ledger.KeyedIds;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Pay-outs whose payment order is yet to be written. A hidden file announces each one before its
 * money moves, so that a server can write the order if the command ends in between: by a crash, or
 * because the browser tab that signs for it was closed. The writer locks the file meanwhile, so
 * that no other process writes the order as well.
 */
public record Announcements(Path folder) {
  private static final String ANNOUNCED = ".announced";

  /** Takes over from a writer that has ended. */
  public interface Finisher {
    /**
     * Writes the order if the money has moved. The money may also move later, by a request that is
     * still on its way.
     *
     * @return whether no order is left to write
     */
    boolean finish(String payOut) throws IOException;
  }

  /**
   * Returns the lock on the announcement, which the operating system releases with the process.
   *
   * @param writer distinguishes two processes that make the same pay-out
   */
  public Closeable announce(String payOut, long writer) throws IOException {
    byte[] name = payOut.getBytes(StandardCharsets.UTF_8);
    Path file = file(payOut, writer);
    try {
      WholeFile.write(file, out -> out.write(name));
    } catch (IOException e) {
      // No money has moved, but an approved order may be paid by a server at any time.
      throw new OrderNotWritten(e);
    }
    FileChannel channel;
    try {
      channel = FileChannel.open(file, StandardOpenOption.WRITE);
    } catch (NoSuchFileException writtenByAnother) {
      return () -> {};
    }
    try {
      channel.lock();
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** Removes the announcement of a writer whose request has booked nothing. */
  public void retract(String payOut, long writer) throws IOException {
    Files.deleteIfExists(file(payOut, writer));
  }

  /** Removes all announcements of a pay-out whose order is written. */
  public void end(String payOut) throws IOException {
    for (Path file : files(prefix(payOut))) {
      Files.deleteIfExists(file);
    }
  }

  /** The announced pay-outs, whether or not their money has moved. */
  public List<String> payOuts() {
    List<String> payOuts = new ArrayList<>();
    try {
      for (Path file : files("")) {
        payOuts.add(Files.readString(file));
      }
    } catch (NoSuchFileException written) {
      return payOuts();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return payOuts.stream().distinct().sorted().toList();
  }

  /** Passes on each pay-out whose writer has ended. */
  public void finish(Finisher finisher) throws IOException {
    for (Path file : files("")) {
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        if (channel.tryLock() == null || !Files.exists(file)) {
          continue;
        }
        // Through the same channel, since closing another would release the lock.
        byte[] payOut = Channels.newInputStream(channel).readAllBytes();
        if (finisher.finish(new String(payOut, StandardCharsets.UTF_8))) {
          Files.deleteIfExists(file);
        }
      } catch (NoSuchFileException | OverlappingFileLockException e) {
        // Its writer has written the order, or is about to.
      }
    }
  }

  private Path file(String payOut, long writer) {
    return folder.resolve(prefix(payOut) + '-' + writer + ANNOUNCED);
  }

  /** A digest, since references may contain characters that file names cannot. */
  private static String prefix(String payOut) {
    return '.' + KeyedIds.hex(new KeyedIds("").digest(payOut));
  }

  private List<Path> files(String prefix) throws IOException {

    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(ANNOUNCED))
          .filter(file -> file.getFileName().toString().startsWith(prefix))
          .filter(Files::isRegularFile)
          .toList();
    } catch (NoSuchFileException | NotDirectoryException none) {
      return List.of();
    }
  }
}
