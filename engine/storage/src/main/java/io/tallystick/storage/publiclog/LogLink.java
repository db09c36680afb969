package io.tallystick.storage.publiclog;

import java.util.function.Consumer;

/** Sends checkpoints and findings of forks to the other ledger nodes. Any of them may be lost. */
public interface LogLink {
  /** For a single node. */
  LogLink NONE =
      new LogLink() {
        @Override
        public void send(byte[] checkpoint) {}

        @Override
        public void onReceived(Consumer<byte[]> receiver) {}
      };

  /** Sends the newest checkpoint as a signed note, or a {@link Fork}, to the others. */
  void send(byte[] checkpoint);

  /** Sets the receiver of the others' messages, which must return immediately. */
  void onReceived(Consumer<byte[]> receiver);
}
