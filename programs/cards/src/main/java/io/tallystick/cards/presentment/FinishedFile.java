package io.tallystick.cards.presentment;

import io.tallystick.cards.file.CurrencyTotal;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Result of a completely cleared file. It is recorded after the file's last transfer, and the
 * member's next file waits for it, since that one may reverse records of this one.
 *
 * @param accepted records that were cleared
 * @param rejected records that were not
 * @param cleared amounts that were cleared, in the order of their currencies
 */
public record FinishedFile(long accepted, long rejected, List<CurrencyTotal> cleared) {
  /** Maximum number of currencies whose amounts fit into a note. */
  static final int CURRENCIES_MAX = 18;

  private static final int CLEARED = 7;

  /**
   * The transfer that marks the file as finished. It is the same for every program that finishes
   * the file.
   */
  public Posting posting(TakenFile file, Ids ids) {
    String amounts =
        cleared.stream()
            .limit(CURRENCIES_MAX)
            .map(CurrencyTotal::toString)
            .collect(Collectors.joining(";"));
    return mark(file.member(), file.sequence(), ids)
        .with(
            ("file "
                    + file.name()
                    + " accepted "
                    + accepted
                    + " rejected "
                    + rejected
                    + " cleared ")
                + amounts);
  }

  /** Whether a mark with these totals has had room for all currencies. */
  public boolean hasAllTotals() {
    return cleared.size() < CURRENCIES_MAX;
  }

  /** Minor units that were debited to cardholders in a currency. */
  public long debits(String currency) {
    return cleared.stream()
        .filter(one -> one.currency().equals(currency))
        .mapToLong(CurrencyTotal::debits)
        .sum();
  }

  /** Marks a file whose remainder is lost, so that the next one does not wait. */
  public static Posting abandoned(String member, int sequence, String who, Ids ids) {
    return mark(member, sequence, ids)
        .with("file " + member + '/' + sequence + " abandoned by " + who);
  }

  private static Posting mark(String member, int sequence, Ids ids) {
    return Posting.of(ids.fileFinished(member, sequence), Code.FILE_FINISHED, Accounts.none())
        .with(new UserData(ids.file(member, sequence), sequence, 0));
  }

  /** The name of the file that a mark is about, such as {@code A/1}. */
  public static String name(Settled mark) {
    return mark.note().split(" ")[1];
  }

  /** Whether a mark is that of a file which was cleared to its end. */
  public static boolean hasResult(Settled mark) {
    return mark.note().matches("file \\S+ accepted .*");
  }

  /** The result in a mark; empty for a file that was abandoned. */
  public static Optional<FinishedFile> of(Settled mark) {
    // file A/1 accepted 2 rejected 1 cleared EUR:2:75000:0;USD:…
    String[] words = mark.note().split(" ");
    if (!hasResult(mark)) {
      return Optional.empty();
    }
    List<CurrencyTotal> cleared =
        words.length <= CLEARED
            ? List.of()
            : Arrays.stream(words[CLEARED].split(";")).map(CurrencyTotal::parse).toList();
    return Optional.of(
        new FinishedFile(Long.parseLong(words[3]), Long.parseLong(words[5]), cleared));
  }
}
