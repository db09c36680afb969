package io.tallystick.node.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeAddress;
import io.tallystick.ordering.transport.AkkaAddresses;

/** Checks the address of a node before it is added to a group. */
final class UsableAddress {
  private UsableAddress() {}

  /**
   * Like {@link NodeAddress#parse}, but also refuses a host that other nodes could not send to. A
   * list of peers may contain such a host, so that the remaining nodes still start.
   *
   * @throws TallystickException INVALID, {@code address_malformed}
   */
  static NodeAddress parse(String field, String text) {
    NodeAddress address = NodeAddress.parse(field, text);
    if (!AkkaAddresses.isUsable(AkkaAddresses.of("any", address.host(), address.port()))) {
      throw NodeAddress.malformed(
          field,
          text,
          "must have an IP address, or a host name of letters, digits, hyphens and dots such as"
              + " node-4.example.com. Restart the new node with such a host in --peers, and add it"
              + " under that host");
    }
    return address;
  }
}
