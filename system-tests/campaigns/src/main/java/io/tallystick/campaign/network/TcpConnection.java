package io.tallystick.campaign.network;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An established connection.
 *
 * @param from {@code ADDRESS:PORT} of the end that opened it
 * @param idleMs time since that end last sent data
 */
record TcpConnection(String from, String to, long sentBytes, long idleMs) {
  /** Java's sockets appear as {@code [::ffff:10.0.0.1]:8443}. */
  private static final Pattern END = Pattern.compile("(\\d+(?:\\.\\d+){3})]?(:\\d+)");

  /** Reads the output of {@code ss -HOtni}. Returns the busiest connection first. */
  static List<TcpConnection> parse(String listing) {
    return listing
        .lines()
        .map(TcpConnection::parseLine)
        .sorted(Comparator.comparingLong(TcpConnection::sentBytes).reversed())
        .toList();
  }

  private static TcpConnection parseLine(String line) {
    List<String> ends =
        END.matcher(line).results().map(end -> end.group(1) + end.group(2)).toList();
    return new TcpConnection(
        ends.get(0), ends.get(1), figure(line, "bytes_sent"), figure(line, "lastsnd"));
  }

  /** {@code ss} omits figures that are 0. */
  private static long figure(String line, String name) {
    Matcher figure = Pattern.compile("\\b" + name + ":(\\d+)").matcher(line);
    return figure.find() ? Long.parseLong(figure.group(1)) : 0;
  }

  boolean leadsTo(int machine) {
    return to.startsWith(Router.address(machine) + ":");
  }
}
