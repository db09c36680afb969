package io.tallystick.e2e.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Path;

/** A person whose key has the role approve. */
record Approver(SigningKey key, Path file) {
  /** Creates the key, and the participant {@code people} for it. */
  static Approver on(TestNode node, Path folder) throws Exception {
    SigningKey key = SigningKey.generate();
    Path file = folder.resolve("alice.pem");
    KeyFile.write(file, key);
    node.post("/v1/participants", "{\"code\":\"people\",\"name\":\"P\",\"roles\":[\"approve\"]}");
    String text = PublicKeyText.write(key.publicKey());
    String body = "{\"public_key\":\"" + text + "\",\"roles\":[\"approve\"]}";
    assertThat(node.post("/v1/participants/people/keys", body).body()).contains("created");
    return new Approver(key, file);
  }

  String id() {
    return KeyIds.text(key.id());
  }

  /** Approves on the command line. */
  Ran approve(TestNode node, String account, String what, String... more) {
    String[] all = new String[more.length + 6];
    String[] first = {"approval", "approve", account, what, "--approver-key", file.toString()};
    System.arraycopy(first, 0, all, 0, first.length);
    System.arraycopy(more, 0, all, first.length, more.length);
    return node.client(all);
  }
}
