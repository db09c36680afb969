package io.tallystick.cards.authorisation.link;

import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits connections so that neither a member nor a peer without a certificate can take the places
 * of others. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing follows a close or a listener.
final class LinkLimits {
  static final int HANDSHAKES_MAX = 256;

  /** For each certificate, and for all plain links together. */
  static final int LINKS_MAX = 256;

  /** Oldest first. */
  private final Set<Channel> handshakes = new LinkedHashSet<>();

  private final Map<String, Set<Channel>> byCertificate = new HashMap<>();

  /** Beyond the limit the oldest handshake ends, since a real one takes milliseconds. */
  synchronized void beginHandshake(Channel channel) {
    if (handshakes.size() == HANDSHAKES_MAX) {
      Channel oldest = handshakes.iterator().next();
      handshakes.remove(oldest);
      oldest.close();
    }
    handshakes.add(channel);
    channel.closeFuture().addListener(closed -> endHandshake(channel));
  }

  private synchronized void endHandshake(Channel channel) {
    handshakes.remove(channel);
  }

  /**
   * Returns whether a link has a place.
   *
   * @param certificate a fingerprint in the table {@code links}; empty for plain TCP
   */
  synchronized boolean admit(Channel channel, String certificate) {
    endHandshake(channel);
    Set<Channel> own = byCertificate.computeIfAbsent(certificate, any -> new HashSet<>());
    own.removeIf(link -> !link.isOpen());
    return own.size() < LINKS_MAX && own.add(channel);
  }
}
