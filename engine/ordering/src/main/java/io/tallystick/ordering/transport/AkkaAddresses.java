package io.tallystick.ordering.transport;

import akka.actor.Address;
import akka.actor.AddressFromURIString;

/** Turns a node's host and port into the address under which Akka knows the node. */
public final class AkkaAddresses {
  private AkkaAddresses() {}

  /**
   * Equals the address that the node's own remoting reports, in which an IPv6 host has brackets.
   *
   * @param system name of the actor system
   * @param host a name or an IP address; an IPv6 address with or without brackets
   */
  public static Address of(String system, String host, int port) {
    boolean lacksBrackets = host.contains(":") && !host.startsWith("[");
    return new Address("akka", system, lacksBrackets ? "[" + host + "]" : host, port);
  }

  /**
   * Whether Akka can send to an address. It parses addresses as URIs, whose hosts cannot contain an
   * underscore, for example.
   */
  public static boolean isUsable(Address address) {
    return AddressFromURIString.unapply(address.toString()).isDefined();
  }
}
