package io.tallystick.cli.command.approval;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.CommandOptions;
import io.tallystick.cli.command.common.NewKeyOption;
import io.tallystick.options.Invocation;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyType;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options for an account's approvers, and for the names of their keys. */
final class PeopleOption extends CommandOptions {

  @Option(
      names = "--approvers",
      split = ",",
      paramLabel = "[NAME=]KEY",
      description =
          "Require the approval of one of these keys for every debit, and for every policy change."
              + " Limits and higher numbers of approvals stay. KEY is a key's id, its public key, or its file.")
  List<String> approvers = List.of();

  @Option(
      names = "--names",
      split = ",",
      paramLabel = "NAME=KEY",
      description = "Name further keys, such as those of clerks. A name is only a label.")
  List<String> names = List.of();

  boolean isGiven() {
    return !approvers.isEmpty() || !names.isEmpty();
  }

  /** Changes a policy, and returns it. Earlier names stay, since past requests still show them. */
  ObjectNode addTo(ObjectNode policy) throws IOException {
    for (String entry : names) {
      if (nameEnd(entry) < 0) {
        throw usage("--names takes NAME=KEY, not " + entry);
      }
      named(entry, policy);
    }
    if (approvers.isEmpty()) {
      return policy;
    }
    // In the server's order, so that a repeat is recognised.
    Set<String> keys = new TreeSet<>();
    for (String entry : approvers) {
      keys.add(named(entry, policy));
    }
    ArrayNode listed = policy.putArray("approvers");
    keys.forEach(listed::add);
    for (String count : List.of("approvals", "change_approvals")) {
      policy.put(count, Math.max(1, policy.path(count).asInt()));
    }
    return policy.put("approvals_above", "0");
  }

  /** A public key in base64 ends with an equals sign too. */
  private static int nameEnd(String entry) {
    int at = entry.indexOf('=');
    return at == entry.length() - 1 ? -1 : at;
  }

  /** Adds an entry's name to the policy, and returns the id of its key. */
  private String named(String entry, ObjectNode policy) throws IOException {
    int end = nameEnd(entry);
    String key = entry.substring(end + 1).strip();
    if (KeyIds.parse(key) == null) {
      key =
          KeyIds.text(
              KeyIds.of(
                  KeyType.ED25519.number(),
                  NewKeyOption.publicKeyOf(key, "KEY", Invocation.of(spec))));
    }
    if (end >= 0) {
      policy.withObjectProperty("key_names").put(key, entry.substring(0, end).strip());
    }
    return key;
  }
}
