package io.tallystick.toolkit.split;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.toolkit.bulk.FileNotes;
import io.tallystick.toolkit.format.Quantities;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads the shares of a split from a table of weights, or from a register of holders. */
public final class ShareFile {
  /** The owner of the operator's accounts in a register. No participant can have this code. */
  public static final String OPERATOR = "(operator)";

  /** The shares are held in memory. */
  private static final int ROWS_MAX = 1_000_000;

  private static final String ACCOUNT = "account";
  private static final String OWNER = "owner";
  private static final Pattern OWNER_COLUMNS =
      Pattern.compile("(?i)owner|(owning[_ ])?participant");

  /** Besides the words that mean totals in every table. These can also be wildcards or codes. */
  private static final Pattern ALL =
      Pattern.compile(
          "(?iu)(all|alle|alles|allen|tous|tout|todos|todo|tutti|vše|wszyscy|все)([^\\p{L}].*)?"
              + "|overall|everyone|everybody|together|combined|aggregate|insgesamt|zusammen");

  /** Fewer rows with equal halves are more likely shares than totals. */
  private static final int ROWS_WITH_TOTALS_MIN = 3;

  private final Path file;
  private final String payTo;
  private final List<Share> shares = new ArrayList<>();

  /** The line of each share. */
  private final List<Long> lines = new ArrayList<>();

  /** Indexes of the rows that read like a label of totals. */
  private final BitSet labelled = new BitSet();

  /** Indexes of the rows whose payee depends on an empty owner. */
  private final BitSet ownerless = new BitSet();

  /** A table of weights has a column of owners, which has no effect. */
  private boolean skipsOwners;

  private ShareFile(Path file, String payTo) {
    this.file = file;
    this.payTo = payTo;
  }

  /**
   * Reads all rows, or fails: a skipped row would raise the shares of all others.
   *
   * @param payTo for a register, the payee of each row, with {@code {owner}} or {@code {account}};
   *     null for a table of weights
   * @param notes receives what was skipped in the file
   */
  public static ShareFile read(Path file, String payTo, ReadOptions options, Consumer<String> notes)
      throws IOException {
    String weight = payTo == null ? "weight" : "balance";
    // With a scale of 0, 600.000 is refused as ambiguous instead of being read as 600.
    List<Column> columns = new ArrayList<>(List.of(Column.name(ACCOUNT), Column.amount(weight, 0)));
    if (payTo != null) {
      columns.add(Column.name(OWNER));
      columns.add(Column.amount("holds", 0).optional().harmless());
    }
    try (TableReader table = TableReader.open(file, columns, options)) {
      if (table.summary().rows() > ROWS_MAX) {
        throw ProtocolError.ROWS_TOO_MANY.error(
            "A split has at most " + Quantities.count(ROWS_MAX) + " shares; divide " + file + ".");
      }
      FileNotes found = new FileNotes(file.toString(), table.summary());
      found.refuseHiddenRows(table.hiddenLines());
      found.sentences().forEach(notes);
      ShareFile read = new ShareFile(file, payTo);
      read.skipsOwners =
          table.summary().unknownColumns().stream().anyMatch(OWNER_COLUMNS.asMatchPredicate());
      for (Row row = table.next(); row != null; row = table.next()) {
        read.add(row, weight);
      }
      return read;
    }
  }

  private void add(Row row, String weight) {
    int at = shares.size();
    lines.add(row.line());
    labelled.set(at, isLabel(row, ACCOUNT) || (payTo != null && isLabel(row, OWNER)));
    String payee = row.required(ACCOUNT);
    if (payTo != null) {
      String owner = row.text(OWNER);
      ownerless.set(at, owner.isEmpty() && payTo.contains("{owner}"));
      payee =
          payTo
              .replace("{owner}", owner.equalsIgnoreCase(OPERATOR) ? "" : owner)
              .replace("{account}", payee);
    }
    shares.add(Share.of(place(at), payee, row.required(weight)));
  }

  private static boolean isLabel(Row row, String column) {
    return row.readsLikeTotals(column) || ALL.matcher(row.text(column)).matches();
  }

  /** The shares of all rows, doubtful ones included: they identify a split that was booked. */
  public List<Share> asWritten() {
    return shares;
  }

  /**
   * The shares to pay.
   *
   * @param isMissing whether an account certainly does not exist; called for at most two
   * @throws TallystickException {@code share_malformed} for a line of totals or an empty owner
   */
  public List<Share> checked(Predicate<String> isMissing) {
    refuseTotals(isMissing);
    if (skipsOwners && !shares.stream().allMatch(share -> share.account().startsWith("@"))) {
      throw Share.malformed(
          file
              + ": the column of owners would be skipped, and your own accounts paid. Write each account"
              + " as @OWNER/ACCOUNT, or rename the column if it means something else.");
    }
    if (!ownerless.isEmpty()) {
      throw Share.malformed(
          place(ownerless.nextSetBit(0))
              + ": the owner is empty. Enter the participant's code, or "
              + OPERATOR
              + " to pay the operator.");
    }
    return shares;
  }

  /** "Total" is a valid name, and such a row would halve all other shares. */
  private void refuseTotals(Predicate<String> isMissing) {
    BigDecimal all = shares.stream().map(Share::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
    BigDecimal above = BigDecimal.ZERO;
    for (int at = 0; at < shares.size(); at++) {
      Share share = shares.get(at);
      boolean isSumOfOthers = isAbout(share.weight(), all.subtract(share.weight()));
      if (labelled.get(at) && (isSumOfOthers || isAbout(share.weight(), above))) {
        throw totals(at, "if it is a payee, write the account's internal id");
      }
      boolean isOuter =
          shares.size() >= ROWS_WITH_TOTALS_MIN && (at == 0 || at == shares.size() - 1);
      if (isOuter && isSumOfOthers && isMissing.test(share.account())) {
        throw totals(at, "if it is a payee, open its account first");
      }
      above = above.add(share.weight());
    }
  }

  private TallystickException totals(int at, String otherwise) {
    return Share.malformed(
        "%s: \"%s\" seems to be a line of totals. Remove it; %s."
            .formatted(place(at), shares.get(at).account(), otherwise));
  }

  /** Within 1 %, since a spreadsheet adds up weights before it rounds them. */
  private static boolean isAbout(BigDecimal weight, BigDecimal sum) {
    return weight.subtract(sum).abs().compareTo(sum.movePointLeft(2)) < 0;
  }

  private String place(int at) {
    return file + ", line " + lines.get(at);
  }
}
