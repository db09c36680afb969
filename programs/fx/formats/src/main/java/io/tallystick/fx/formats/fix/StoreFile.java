package io.tallystick.fx.formats.fix;

import io.tallystick.base.WholeFile;
import io.tallystick.fx.formats.fix.StoreRecord.Kind;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import quickfix.MessageStore;

/**
 * A session's sequence numbers and latest sent messages, as one file that is only appended to or
 * replaced whole. Thread-safe.
 *
 * <p>Invariant: every prefix of the file is a state that the session had. So the file can be copied
 * while it is written, and a power cut loses only what was not {@linkplain #force forced}.
 * QuickFIX/J's own store has neither property, and takes four fsyncs for each acknowledgement.
 */
final class StoreFile implements MessageStore, Closeable {
  /**
   * The file is then compacted, which bounds the time of a takeover. A report adds three records.
   */
  static final int RECORDS_MAX = 4 * SessionStore.RESENT_MAX;

  private final Path path;
  private final InstantSource clock;

  /** Positions of the latest sent messages, by sequence number. */
  private final NavigableMap<Integer, Long> sent = new TreeMap<>();

  /** An fsync holds only this lock, so that appends go on. Taken before the object's own. */
  private final Object forcing = new Object();

  /** No channel, which the interrupt of any thread would close. */
  private RandomAccessFile file;

  private long end;
  private int records;
  private long createdMs;
  private int nextSender;
  private int nextTarget;
  private boolean isDirty = true;

  /** Fails with {@link Damaged} unless the file begins with a valid record. */
  StoreFile(Path path, InstantSource clock) throws IOException {
    this.path = path;
    this.clock = clock;
    load();
  }

  /** No crash leaves such a file. */
  static final class Damaged extends IOException {
    private static final long serialVersionUID = 1L;

    Damaged(Path path) {
      super(path + " is damaged");
    }
  }

  /** Writes a file with the state of a store. */
  static void write(Path path, MessageStore state) throws IOException {
    int next = state.getNextSenderMsgSeqNum();
    List<String> messages = new ArrayList<>();
    // A session stores its message before it counts it, so the next number may have one.
    state.get(Math.max(1, next - SessionStore.RESENT_MAX), next, messages);
    WholeFile.write(
        path,
        out -> {
          out.write(new StoreRecord(Kind.CREATED, state.getCreationTime().getTime()).bytes());
          out.write(new StoreRecord(Kind.NEXT_SENDER, next).bytes());
          out.write(new StoreRecord(Kind.NEXT_TARGET, state.getNextTargetMsgSeqNum()).bytes());
          for (String message : messages) {
            out.write(new StoreRecord(Kind.SENT, Connections.sequence(message), message).bytes());
          }
        });
  }

  /** Writes the file of a session whose numbers start at 1. */
  static void writeEmpty(Path path, InstantSource clock) throws IOException {
    WholeFile.write(path, out -> out.write(new StoreRecord(Kind.CREATED, clock.millis()).bytes()));
  }

  private void load() throws IOException {
    end = 0;
    records = 0;
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
      Optional<StoreRecord> next = StoreRecord.read(in);
      if (next.filter(first -> first.kind() == Kind.CREATED).isEmpty()) {
        throw new Damaged(path);
      }
      for (; next.isPresent(); next = StoreRecord.read(in)) {
        apply(next.get(), next.get().size());
      }
    }
    file = new RandomAccessFile(path.toFile(), "rw");
    // Whole records behind a torn one must not reappear after new ones.
    file.setLength(end);
  }

  private void apply(StoreRecord record, int bytes) {
    switch (record.kind()) {
      case CREATED -> {
        createdMs = record.number();
        nextSender = 1;
        nextTarget = 1;
        sent.clear();
      }
      case SENT -> {
        sent.put((int) record.number(), end);
        if (sent.size() > SessionStore.RESENT_MAX) {
          sent.pollFirstEntry();
        }
      }
      case NEXT_SENDER -> nextSender = (int) record.number();
      case NEXT_TARGET -> nextTarget = (int) record.number();
    }
    end += bytes;
    records++;
  }

  private synchronized void append(StoreRecord record) throws IOException {
    byte[] bytes = record.bytes();
    try {
      file.seek(end);
      file.write(bytes);
    } catch (IOException e) {
      // QuickFIX/J only logs this, and would count a report whose acknowledgement is lost.
      file.close();
      throw e;
    }
    apply(record, bytes.length);
    isDirty = true;
  }

  /**
   * Makes all earlier changes durable. A failure closes the store, since a second fsync proves
   * nothing.
   */
  void force() throws IOException {
    synchronized (forcing) {
      try {
        if (compactAndClearDirty()) {
          file.getFD().sync();
        }
      } catch (IOException e) {
        close();
        throw e;
      }
    }
  }

  /** Returns whether an fsync is required. */
  private synchronized boolean compactAndClearDirty() throws IOException {
    if (!isOpen()) {
      throw new IOException(path + " is closed");
    }
    if (records > RECORDS_MAX) {
      write(path, this);
      file.close();
      load();
    }
    boolean wasDirty = isDirty;
    isDirty = false;
    return wasDirty;
  }

  /** False after a failed write. */
  synchronized boolean isOpen() throws IOException {
    return file.getFD().valid();
  }

  @Override
  public boolean set(int sequence, String message) throws IOException {
    append(new StoreRecord(Kind.SENT, sequence, message));
    return true;
  }

  @Override
  public synchronized void get(int first, int last, Collection<String> messages)
      throws IOException {
    if (first > last) {
      return;
    }
    for (long position : sent.subMap(first, true, last, true).values()) {
      file.seek(position);
      messages.add(StoreRecord.read(file).orElseThrow(() -> new Damaged(path)).text());
    }
  }

  @Override
  public synchronized int getNextSenderMsgSeqNum() {
    return nextSender;
  }

  @Override
  public synchronized int getNextTargetMsgSeqNum() {
    return nextTarget;
  }

  @Override
  public void setNextSenderMsgSeqNum(int next) throws IOException {
    append(new StoreRecord(Kind.NEXT_SENDER, next));
  }

  @Override
  public void setNextTargetMsgSeqNum(int next) throws IOException {
    append(new StoreRecord(Kind.NEXT_TARGET, next));
  }

  @Override
  public synchronized void incrNextSenderMsgSeqNum() throws IOException {
    setNextSenderMsgSeqNum(nextSender + 1);
  }

  @Override
  public synchronized void incrNextTargetMsgSeqNum() throws IOException {
    setNextTargetMsgSeqNum(nextTarget + 1);
  }

  @Override
  public synchronized Date getCreationTime() {
    return new Date(createdMs);
  }

  @Override
  public void reset() throws IOException {
    append(new StoreRecord(Kind.CREATED, clock.millis()));
  }

  /** No other process writes this file. */
  @Override
  public void refresh() {}

  @Override
  public void close() throws IOException {
    synchronized (forcing) {
      synchronized (this) {
        file.close();
      }
    }
  }
}
