package io.tallystick.cli.command.key;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.OutputOption;
import io.tallystick.options.Console;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.tables.TextTable;
import java.nio.file.Path;

/** Prints a key, but never its private part. */
final class KeyText {
  private KeyText() {}

  static void print(Console console, OutputOption output, Path file, SigningKey key) {
    if (output.json) {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("file", file.toString())
          .put("id", KeyIds.text(key.id()))
          .put("type", key.type().wireName())
          .put("public_key", PublicKeyText.write(key.publicKey()));
      output.print(json);
      return;
    }
    TextTable.facts()
        .fact("key id", KeyIds.text(key.id()))
        .fact("public key", PublicKeyText.write(key.publicKey()))
        .fact("private key", "in " + file + "; keep it secret")
        .print(console.out());
  }
}
