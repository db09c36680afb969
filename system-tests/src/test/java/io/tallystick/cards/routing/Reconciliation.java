package io.tallystick.cards.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the members' own records with what they can rebuild from their files. */
final class Reconciliation {
  private final Path folder;

  /** The requests and advices that each issuer's host has received, without repeats. */
  private final Map<Bank, Set<String>> journals = new ConcurrentHashMap<>();

  Reconciliation(Path folder) {
    this.folder = folder;
  }

  /** Writes fee tables that differ with each version, and returns their folder. */
  Path writeFees(int version) throws IOException {
    Path tables = Files.createDirectories(folder.resolve("fees-" + version));
    Files.writeString(
        tables.resolve("interchange.csv"),
        """
        kind,currency,mcc,region,entry,valid_from,ppm,fixed,min,max
        sale,EUR,,,,,9000,0,,
        sale,EUR,,,chip,,8000,0,,
        sale,EUR,,domestic,,,%d,3,9,21
        sale,EUR,5812,,,,7000,0,,
        sale,EUR,5411,,,2999-01-01,6000,0,,
        """
            .formatted(2_500 + 700 * version));
    Files.writeString(
        tables.resolve("scheme-fees.csv"),
        """
        rule,currency,region,payer,ppm
        switching,EUR,,acquirer,130
        switching,EUR,,issuer,900
        switching,EUR,domestic,issuer,%d
        brand,EUR,,issuer,55
        border,EUR,cross,issuer,4000
        """
            .formatted(90 + 40 * version));
    return tables;
  }

  /** Called on the host's thread. */
  void received(Bank issuer, ReceivedMessage message) {
    int step = message.dialect().stepElement();
    if (message.type() < 400 && message.has(step)) {
      journals
          .computeIfAbsent(issuer, any -> ConcurrentHashMap.newKeySet())
          .add(
              String.join(
                  " ",
                  message.text(Elements.NETWORK_ID),
                  Long.toString(message.number(step, 0, 6)),
                  Long.toString(message.number(Elements.AMOUNT)),
                  message.text(Elements.STAN),
                  message.text(Elements.RRN).strip(),
                  message.text(Elements.TERMINAL).strip(),
                  message.text(Elements.MERCHANT).strip(),
                  message.text(Elements.PROCESSING_CODE)));
    }
  }

  private static String entry(Map<String, String> row) {
    return Stream.of(
            "network_id step requested stan rrn terminal merchant processing_code".split(" ", -1))
        .map(row::get)
        .collect(Collectors.joining(" "));
  }

  /** The log has each message of a journal once. Any further one got 91 on its way there. */
  void assertJournals() {
    assertThat(journals).isNotEmpty();
    journals.forEach(
        (issuer, journal) -> {
          List<Map<String, String>> logged = books(issuer).journal();
          assertThat(logged)
              .map(Reconciliation::entry)
              .doesNotHaveDuplicates()
              .containsAll(journal);
          assertThat(logged)
              .filteredOn(row -> !journal.contains(entry(row)))
              .allMatch(row -> row.get("response").equals("91"));
        });
  }

  /**
   * @param presented the minor units of its sales, by ARN
   * @param position on the ledger, in minor units
   */
  void assertBooks(Bank member, Map<String, Long> presented, long position) {
    MemberBooks books = books(member);
    assertThat(books.sales()).isEqualTo(presented);
    if (Bank.ISSUERS.contains(member)) {
      assertThat(books.received()).isEqualTo(presented);
    }
    assertThat(books.statedFees())
        .hasSizeGreaterThan(presented.size())
        .containsExactlyInAnyOrderElementsOf(books.computedFees());
    assertThat(books.computedNet()).as("the net of " + member).isEqualTo(position);
  }

  private MemberBooks books(Bank member) {
    return new MemberBooks(folder.resolve("data/cards/out"), member.name());
  }
}
