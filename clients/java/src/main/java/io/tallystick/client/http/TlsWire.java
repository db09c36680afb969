package io.tallystick.client.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;

/**
 * TLS over another wire. An {@code SSLSocket} would close itself after a failed write, and lose the
 * alert or response in which the server gave its reason.
 */
final class TlsWire implements Wire {
  /** The JDK sends the server's name by itself only if it contains a dot. */
  private static final Pattern SINGLE_LABEL = Pattern.compile("(?i)[a-z][a-z0-9-]{0,61}[a-z0-9]");

  private final Wire below;
  private final SSLEngine engine;
  private final ByteBuffer outgoing;

  // Both are ready to be read between calls.
  private final ByteBuffer incoming;
  private final ByteBuffer decrypted;

  private TlsWire(Wire below, SSLEngine engine) {
    this.below = below;
    this.engine = engine;
    // The JDK accepts records of twice the standard size.
    int bytes = 2 * engine.getSession().getPacketBufferSize();
    this.outgoing = ByteBuffer.allocate(bytes);
    this.incoming = ByteBuffer.allocate(bytes).flip();
    this.decrypted = ByteBuffer.allocate(bytes).flip();
  }

  /** Completes a handshake, which verifies that the server's certificate names the host. */
  static TlsWire open(Wire below, SSLContext context, String host, int port) throws IOException {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    if (SINGLE_LABEL.matcher(host).matches()) {
      parameters.setServerNames(List.of(new SNIHostName(host)));
    }
    engine.setSSLParameters(parameters);
    TlsWire wire = new TlsWire(below, engine);
    engine.beginHandshake();
    wire.finishHandshake();
    return wire;
  }

  @Override
  public boolean read(ByteBuffer target) throws IOException {
    while (!decrypted.hasRemaining()) {
      if (!unwrap()) {
        return false;
      }
      // The server may update its keys or renegotiate at any time.
      finishHandshake();
    }
    int bytes = Math.min(target.remaining(), decrypted.remaining());
    target.put(decrypted.array(), decrypted.position(), bytes);
    decrypted.position(decrypted.position() + bytes);
    return true;
  }

  @Override
  public void write(ByteBuffer source) throws IOException {
    while (source.hasRemaining()) {
      wrap(source);
      finishHandshake();
    }
  }

  private void finishHandshake() throws IOException {
    while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
      switch (engine.getHandshakeStatus()) {
        case NEED_TASK -> engine.getDelegatedTask().run();
        case NEED_WRAP -> wrap(ByteBuffer.allocate(0));
        default -> {
          if (!unwrap()) {
            throw new SSLHandshakeException("the server ended the TLS handshake");
          }
        }
      }
    }
  }

  private void wrap(ByteBuffer source) throws IOException {
    switch (engine.wrap(source, outgoing.clear()).getStatus()) {
      case OK -> below.write(outgoing.flip());
      default -> throw new SSLException("the TLS session has ended");
    }
  }

  /** Decrypts one record or receives more of it; false at the end of the input. */
  private boolean unwrap() throws IOException {
    decrypted.compact();
    try {
      return switch (engine.unwrap(incoming, decrypted).getStatus()) {
        case OK -> true;
        case CLOSED -> false;
        case BUFFER_UNDERFLOW -> receive();
        case BUFFER_OVERFLOW -> throw new SSLException("too much data during a TLS handshake");
      };
    } finally {
      decrypted.flip();
    }
  }

  private boolean receive() throws IOException {
    try {
      return below.read(incoming.compact());
    } finally {
      incoming.flip();
    }
  }
}
