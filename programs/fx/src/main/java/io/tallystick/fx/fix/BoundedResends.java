package io.tallystick.fx.fix;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.Date;
import quickfix.MessageStore;

/**
 * A store that resends only the latest messages of a range; the session fills the gap before them.
 * QuickFIX/J reads a whole range into memory, so one request could otherwise exhaust the heap.
 */
record BoundedResends(MessageStore store) implements MessageStore, Closeable {
  static final int RESENT_MAX = 20_000;

  @Override
  public void get(int first, int last, Collection<String> messages) throws IOException {
    store.get(Math.max(first, last - RESENT_MAX + 1), last, messages);
  }

  @Override
  public boolean set(int sequence, String message) throws IOException {
    return store.set(sequence, message);
  }

  @Override
  public int getNextSenderMsgSeqNum() throws IOException {
    return store.getNextSenderMsgSeqNum();
  }

  @Override
  public int getNextTargetMsgSeqNum() throws IOException {
    return store.getNextTargetMsgSeqNum();
  }

  @Override
  public void setNextSenderMsgSeqNum(int next) throws IOException {
    store.setNextSenderMsgSeqNum(next);
  }

  @Override
  public void setNextTargetMsgSeqNum(int next) throws IOException {
    store.setNextTargetMsgSeqNum(next);
  }

  @Override
  public void incrNextSenderMsgSeqNum() throws IOException {
    store.incrNextSenderMsgSeqNum();
  }

  @Override
  public void incrNextTargetMsgSeqNum() throws IOException {
    store.incrNextTargetMsgSeqNum();
  }

  @Override
  public Date getCreationTime() throws IOException {
    return store.getCreationTime();
  }

  @Override
  public void reset() throws IOException {
    store.reset();
  }

  @Override
  public void refresh() throws IOException {
    store.refresh();
  }

  @Override
  public void close() throws IOException {
    if (store instanceof Closeable files) {
      files.close();
    }
  }
}
