package io.tallystick.cards.scheme.card;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.event.cardholder.CardFunded;
import io.tallystick.cards.scheme.file.CardNumbers;
import io.tallystick.cards.scheme.file.CardRanges;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;

/**
 * A row of a file of cards.
 *
 * @param line in the file, from 1
 * @param isToken whether the file names the card by its token
 * @param expiry null to keep that of an existing card
 * @param amount minor units; negative for a withdrawal
 * @param reference makes the amount happen once for this card; empty if the amount is 0
 * @param keepsOldExpiry whether the expiry that a renewal replaces stays valid; empty if not stated
 */
public record CardEntry(
    long line,
    SealedCard card,
    boolean isToken,
    String currency,
    YearMonth expiry,
    long amount,
    String reference,
    Optional<Boolean> keepsOldExpiry) {
  /** A row that says nothing of an old expiry. */
  public CardEntry(
      long line,
      SealedCard card,
      boolean isToken,
      String currency,
      YearMonth expiry,
      long amount,
      String reference) {
    this(line, card, isToken, currency, expiry, amount, reference, Optional.empty());
  }

  public String token() {
    return card.token();
  }

  /** The reference, with whatever may be another card's number masked. */
  public String shownReference(CardRanges ranges) {
    return CardNumbers.maskAll(reference, ranges);
  }

  /** The text of this row that enters the file's digest. */
  public String text() {
    return String.join(
            "|", token(), currency, String.valueOf(expiry), Long.toString(amount), reference)
        + keepsOldExpiry.map(keeps -> "\t" + keeps).orElse("");
  }

  /** Its chain. The first row carries the amount's digest, so its result shows any conflict. */
  public List<Posting> funding(
      CardAccounts accounts, FileApproval approval, CardRanges ranges, String who, Ids ids) {
    CardFunded funded = new CardFunded(amount < 0, shownReference(ranges), who);
    UserData data = new UserData(ids.digest(Long.toString(amount)), 0, 0);
    Movement out = accounts.debit(Math.abs(amount));
    Posting money =
        Posting.of(
                CardFunded.id(token(), reference, ids),
                funded.code(),
                amount > 0 ? out.back() : out)
            .with(data)
            .with(funded.note());
    Posting repayment =
        accounts.repayment(CardFunded.repaymentId(token(), reference, ids)).with(data);
    return Ops.chain(
        amount > 0
            ? List.of(money, repayment.with(approval.name().orElse(data)))
            : List.of(repayment, money));
  }

  /** The refusal of its file. */
  public TallystickException refused(ErrorCode code, String rule) {
    return code.error("line " + line + ": " + rule);
  }
}
