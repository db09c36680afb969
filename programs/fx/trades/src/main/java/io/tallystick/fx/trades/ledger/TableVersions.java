package io.tallystick.fx.trades.ledger;

import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Versions of the tables in force together. A version is the first 128 bits of the SHA-256 of the
 * table's text.
 *
 * @param byTable versions by table name
 */
public record TableVersions(SortedMap<String, Id> byTable) {
  /** The table without which a desk is a club. */
  public static final String OWN_BANK = "own-bank";

  /** No tables are on the ledger. */
  public static final TableVersions NONE = new TableVersions(new TreeMap<>());

  public TableVersions {
    byTable = Collections.unmodifiableSortedMap(new TreeMap<>(byTable));
  }

  /** The versions of texts, by table name. */
  public static TableVersions of(Map<String, String> texts) {
    Ids ids = new Ids();
    SortedMap<String, Id> versions = new TreeMap<>();
    texts.forEach((table, text) -> versions.put(table, ids.digest(text)));
    return new TableVersions(versions);
  }

  /** Reads what {@link #toString} wrote. */
  public static TableVersions parse(String text) {
    SortedMap<String, Id> versions = new TreeMap<>();
    for (String word : text.split(" ")) {
      int sign = word.indexOf('=');
      versions.put(
          word.substring(0, sign),
          KeyedIds.ofDigest(HexFormat.of().parseHex(word.substring(sign + 1))));
    }
    return new TableVersions(versions);
  }

  /** Whether no tables are on the ledger. */
  public boolean isEmpty() {
    return byTable.isEmpty();
  }

  /** Such as {@code limits=0123…ef members=4567…01}, a word for each table. */
  @Override
  public String toString() {
    return byTable.entrySet().stream()
        .map(entry -> entry.getKey() + '=' + KeyedIds.hex(entry.getValue()))
        .collect(Collectors.joining(" "));
  }
}
