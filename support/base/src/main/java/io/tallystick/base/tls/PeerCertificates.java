package io.tallystick.base.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The expiry dates of pinned certificates. A table has only their fingerprints, so a date is known
 * from the first handshake on. Thread-safe.
 */
public final class PeerCertificates {
  private final Map<String, Instant> byFingerprint = new ConcurrentHashMap<>();

  /** Call it only for a pinned certificate, so that the table bounds the memory. */
  public void presented(String fingerprint, X509Certificate certificate) {
    byFingerprint.put(fingerprint, certificate.getNotAfter().toInstant());
  }

  /** By fingerprint, the expiry of each certificate that was presented and is still pinned. */
  public Map<String, Instant> expiries(Predicate<String> isPinned) {
    return byFingerprint.entrySet().stream()
        .filter(one -> isPinned.test(one.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
