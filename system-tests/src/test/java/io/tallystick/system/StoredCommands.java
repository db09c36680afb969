package io.tallystick.system;

import java.util.List;

/** Translates the command lines that the stored reports of releases up to 0.8 contain. */
public final class StoredCommands {
  private record Rule(String stored, String current) {}

  /** Applied in this order. */
  private static final List<Rule> RULES =
      List.of(
          new Rule("^fx queue", "queue"),
          new Rule("^(cards|fx) load", "$1 table import"),
          new Rule("^(queue|\\w+ bank|cards card) load", "$1 import"),
          new Rule("bank orders", "bank order list"),
          new Rule("^(cards|fx) pay-", "$1 member pay-"),
          new Rule("^cards file submit", "cards file import"),
          new Rule("^cards disputes$", "cards dispute list"),
          new Rule("^cards position$", "cards position list"),
          new Rule("^cards correct (.*) --to", "cards position correct $1 --credit"),
          new Rule("^cards report (.*) --reports", "cards window report $1 --report"),
          new Rule("^fx capture", "fx trade import"),
          new Rule("^fx trades$", "fx trade list"),
          new Rule("^fx (risk|schedule)(?! show)", "fx $1 show"),
          new Rule("^fx settle", "fx value-date settle"),
          new Rule("--keep$", "--keep-file"),
          new Rule("--payments", "--out"));

  private StoredCommands() {}

  public static String current(String stored) {
    String line = stored;
    for (Rule rule : RULES) {
      line = line.replaceFirst(rule.stored(), rule.current());
    }
    return line;
  }
}
