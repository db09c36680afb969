package io.tallystick.nostro.money;

import io.tallystick.client.UserData;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.event.PayInEntered;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.projection.Feed;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A bank's transfer into its own nostro account, which two people record because no notice reports
 * it. It is a manual pay-in of that bank, with the digest of the account's name in {@code
 * user_data_128}, and the value date in {@code user_data_64} as days since 1970.
 *
 * @param amount minor units, above 0
 */
public record Funding(Nostro nostro, long amount, LocalDate valueDate, String reference) {
  /** The credit of the own bank. */
  public Posting posting(MemberMoney money, String who) {
    String bank = money.ownBank().orElseThrow();
    Posting credit = money.payIn(bank, amount, nostro, reference, "").get(0);
    Posting row =
        new PayInEntered(credit.code(), reference, who).posting(credit.id(), credit.movement());
    return row.with(
        new UserData(digest(money, nostro), valueDate.toEpochDay(), row.data().data32()));
  }

  /**
   * An account's funding within a stretch of time, oldest first.
   *
   * @param code of the program's pay-ins
   */
  public static List<Typed> recorded(
      MemberMoney money, int code, Nostro nostro, long fromNs, long toNs) {
    Feed feed = Feed.ofCodes(code).where(row -> PayInEntered.read(row).isPresent());
    Id account = digest(money, nostro);
    return money
        .books()
        .kept(money.ledger(), "funding-1/" + money.program(), feed)
        .between(fromNs, toNs)
        .stream()
        .filter(row -> row.data().data128().equals(account))
        .map(
            row ->
                new Typed(
                    Typed.PAY_IN,
                    row.id(),
                    money.ownBank().orElseThrow(),
                    row.movement().amount(),
                    PayInEntered.read(row).orElseThrow().reference(),
                    row.timestampNs(),
                    Optional.of(LocalDate.ofEpochDay(row.data().data64()))))
        .toList();
  }

  private static Id digest(MemberMoney money, Nostro nostro) {
    return money.ids().digest(nostro.name());
  }
}
