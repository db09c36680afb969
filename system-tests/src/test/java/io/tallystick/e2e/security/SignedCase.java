package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node that requires signed requests, and commands with the keys of its participants. */
abstract class SignedCase {
  @TempDir Path folder;
  final List<String> printed = new ArrayList<>();
  TestNode node;

  @BeforeEach
  void start() throws IOException {
    newKey("operator");
    node = start("data");
  }

  TestNode start(String data) throws IOException {
    return TestNode.in(folder.resolve(data))
        .set(
            Map.of(
                "security.mode",
                "signed",
                "security.operator-key",
                PublicKeyText.write(KeyFile.read(pem("operator")).publicKey())))
        .embed();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  Path pem(String name) {
    return folder.resolve(name + ".pem");
  }

  JsonNode newKey(String name) throws IOException {
    Ran ran = TestNode.command("key", "create", pem(name).toString(), "--json");
    assertThat(ran.exitCode()).as(ran.err()).isZero();
    printed.add(ran.out() + ran.err());
    return Json.mapper().readTree(ran.out());
  }

  Ran by(String key, String... arguments) {
    String[] all = Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--key";
    all[arguments.length + 1] = pem(key).toString();
    Ran ran = node.client(all);
    printed.add(ran.out() + ran.err());
    return ran;
  }

  String done(String key, String... arguments) {
    Ran ran = by(key, arguments);
    assertThat(ran.exitCode()).as(ran.err() + ran.out()).isZero();
    return ran.out();
  }

  void bankA() throws IOException {
    done("operator", "ledger", "create", "EUR");
    assertThat(
            done(
                "operator",
                "participant",
                "create",
                "bank-a",
                "--name",
                "Bank A",
                "--roles",
                "submit,read,admin",
                "--recovery-quorum",
                "2"))
        .isEqualTo("created: participant bank-a\n");
    if (!Files.exists(pem("a"))) {
      newKey("a");
    }
    done(
        "operator",
        "participant",
        "key",
        "add",
        "bank-a",
        "--public-key",
        pem("a").toString(),
        "--roles",
        "submit,read,admin");
  }
}
