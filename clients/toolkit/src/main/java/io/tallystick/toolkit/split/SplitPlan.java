package io.tallystick.toolkit.split;

import io.tallystick.base.LargestRemainder;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Transfer;
import io.tallystick.client.UserData;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The payments of a split, and their rows. Pure.
 *
 * @param id the split's id, from which the ids of its rows derive
 * @param parts in the order of the shares, without those that round to 0
 * @param digest covers payer, ledger, code and all parts; stored in each row's {@code
 *     user_data_128}
 */
public record SplitPlan(
    String id, String debit, LedgerInfo ledger, int code, List<Part> parts, Id digest) {
  private static final String STAGING_PREFIX = "split:";

  /** Leaves room in a name of 64 bytes for the numbers of row and attempt. */
  private static final int ID_BYTES_MAX = 48;

  /** One payee's amount, in minor units. */
  public record Part(String account, long amount) {}

  /**
   * Divides an amount by the largest remainder.
   *
   * @param amount minor units, above 0
   * @throws TallystickException INVALID: {@code id_malformed}, {@code share_malformed}
   */
  public static SplitPlan of(
      String id, String debit, LedgerInfo ledger, int code, long amount, List<Share> shares) {
    if (Id.nameBytes(id) > ID_BYTES_MAX || !Id.isName(id + "/1")) {
      throw ProtocolError.ID_MALFORMED.error(
          "The id of a split must be a name of at most " + ID_BYTES_MAX + " bytes.");
    }
    if (amount <= 0) {
      throw Share.malformed("The amount of a split must be above 0.");
    }
    if (shares.stream().allMatch(share -> share.weight().signum() == 0)) {
      throw Share.malformed("At least one share must have a weight above 0.");
    }
    int scale = shares.stream().mapToInt(share -> share.weight().scale()).max().orElseThrow();
    List<Long> amounts =
        LargestRemainder.split(
            amount,
            shares.stream().map(share -> share.weight().setScale(scale).unscaledValue()).toList());
    List<Part> parts =
        IntStream.range(0, shares.size())
            .filter(at -> amounts.get(at) > 0)
            .mapToObj(at -> new Part(shares.get(at).account(), amounts.get(at)))
            .toList();
    StringBuilder text =
        new StringBuilder(
            "tallystick split\n" + debit + ' ' + ledger.unsignedNumber() + ' ' + code + '\n');
    parts.forEach(
        part -> text.append(part.account()).append(' ').append(part.amount()).append('\n'));
    byte[] bytes = Id.composed(text.toString()).getBytes(StandardCharsets.UTF_8);
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(bytes, 0, bytes.length).toBytes());
    return new SplitPlan(id, debit, ledger, code, parts, new Id(hash.getLong(), hash.getLong()));
  }

  /** Minor units of all parts. */
  public long total() {
    return parts.stream().mapToLong(Part::amount).sum();
  }

  /** The account through which a staged split pays. */
  public String stagingAccount() {
    return STAGING_PREFIX + id;
  }

  /** Whether an account, of any participant, has the name of a staging account. */
  public static boolean isStaging(String account) {
    int name = account.startsWith("@") ? account.indexOf('/') + 1 : 0;
    return account.startsWith(STAGING_PREFIX, name);
  }

  /**
   * {@code ID/N} for the first attempt, then {@code ID/N.2}: no row of another split has that id.
   */
  String rowId(int row, int attempt) {
    return id + '/' + row + (attempt == 1 ? "" : "." + attempt);
  }

  /** A row with the split's ledger, code and digest. */
  public Transfer.Builder row(String rowId, String from, String to, long amount) {
    return Transfer.withId(rowId)
        .debit(from)
        .credit(to)
        .amount(amount)
        .ledger(Long.toString(ledger.unsignedNumber()))
        .code(code)
        .userData(new UserData(digest, 0, 0));
  }
}
