package io.tallystick.load.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLParameters;

/**
 * A TLS connection over a blocking or non-blocking socket. The first write includes the handshake.
 * Not thread-safe.
 */
final class TlsChannel {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final SocketChannel socket;
  private final SSLEngine engine;

  /** Received and not yet decrypted data; in write mode between calls. */
  private final ByteBuffer in;

  /** Encrypted and not yet written data; in read mode between calls. */
  private final ByteBuffer out;

  TlsChannel(SocketChannel socket, SSLContext context, URI server) throws IOException {
    this.socket = socket;
    engine = context.createSSLEngine(server.getHost(), server.getPort());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    int packetBytes = engine.getSession().getPacketBufferSize();
    in = ByteBuffer.allocate(2 * packetBytes);
    out = ByteBuffer.allocate(2 * packetBytes).limit(0);
    engine.beginHandshake();
  }

  /** Required event before a call is repeated. */
  enum Next {
    WRITABLE,
    READABLE,
    DONE
  }

  /** Completes the handshake if necessary, then writes the rest of {@code request}. */
  Next write(ByteBuffer request) throws IOException {
    while (true) {
      while (out.hasRemaining()) {
        if (socket.write(out) == 0) {
          return Next.WRITABLE;
        }
      }
      switch (engine.getHandshakeStatus()) {
        case NEED_TASK -> runTasks();
        case NEED_WRAP -> wrap(NOTHING);
        case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
          if (unwrap(NOTHING.duplicate()).getStatus() == Status.BUFFER_UNDERFLOW && !fill()) {
            return Next.READABLE;
          }
        }
        default -> {
          if (!request.hasRemaining()) {
            return Next.DONE;
          }
          wrap(request);
        }
      }
    }
  }

  /**
   * Reads into {@code plain}, which must have room for a TLS record.
   *
   * @return number of bytes; 0 if none are available, -1 at the end
   */
  int read(ByteBuffer plain) throws IOException {
    int before = plain.position();
    while (true) {
      SSLEngineResult result = unwrap(plain);
      if (result.getStatus() == Status.BUFFER_OVERFLOW || plain.position() > before) {
        return plain.position() - before;
      }
      if (result.getStatus() == Status.CLOSED) {
        return -1;
      }
      if (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
        // Rekeying within a connection.
        write(NOTHING);
      }
      if (result.getStatus() == Status.BUFFER_UNDERFLOW) {
        try {
          if (!fill()) {
            return 0;
          }
        } catch (EOFException end) {
          return -1;
        }
      }
    }
  }

  /** Whether buffered data may be left to read. */
  boolean hasMore() {
    return in.position() > 0;
  }

  private boolean fill() throws IOException {
    int count = socket.read(in);
    if (count < 0) {
      throw new EOFException("closed during TLS");
    }
    return count > 0;
  }

  private void wrap(ByteBuffer plain) throws IOException {
    out.clear();
    SSLEngineResult result = engine.wrap(plain, out);
    out.flip();
    if (result.getStatus() == Status.CLOSED && !out.hasRemaining()) {
      throw new EOFException("the server has closed TLS");
    }
  }

  private SSLEngineResult unwrap(ByteBuffer plain) throws IOException {
    in.flip();
    try {
      return engine.unwrap(in, plain);
    } finally {
      in.compact();
    }
  }

  private void runTasks() {
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
  }
}
