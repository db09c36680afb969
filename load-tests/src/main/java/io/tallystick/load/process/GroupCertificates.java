package io.tallystick.load.process;

import io.tallystick.config.tls.DevCertificates;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyInfo;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates the folder that {@link GroupPlan#over} requires. */
public final class GroupCertificates {
  private GroupCertificates() {}

  /** Returns {@code tls}, with a CA, the nodes' certificate, and one for the operator's key. */
  public static Path create(Path tls, SigningKey operator) throws IOException {
    DevCertificates certificates = new DevCertificates();
    certificates.make(tls, 1, List.of());
    KeyFile.write(tls.resolve("tls.key"), operator);
    certificates.issue(
        tls, PublicKeyInfo.of(operator.publicKey()), "operator", tls.resolve("tls.crt"));
    return tls;
  }
}
