package io.tallystick.fx.trades.event.trade;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeReference;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.Locale;
import java.util.Optional;

/**
 * A further reference of a trade. The note is such as {@code cancel A/c-17 A/17}, followed by the
 * source or by {@code via=VENUE,SESSION,1}.
 */
public record ReferenceAdded(TradeReference reference) implements Event {
  private static final Ids IDS = new Ids();
  private static final String VIA = "via=";

  public static ReferenceAdded of(TransferRow row) {
    return parse(row.note());
  }

  /** Reads a {@link #note}, which snapshots also contain. */
  public static ReferenceAdded parse(String note) {
    String[] words = note.split(" ", 4);
    String last = words.length > 3 ? words[3] : "";
    boolean isReport = last.startsWith(VIA);
    return new ReferenceAdded(
        new TradeReference(
            TradeId.parse(words[1]),
            Action.valueOf(words[0].toUpperCase(Locale.ROOT)),
            TradeId.parse(words[2]),
            isReport ? "" : last,
            isReport
                ? Optional.of(report(last.substring(VIA.length()).split(",")))
                : Optional.empty()));
  }

  private static VenueReport report(String[] parts) {
    return new VenueReport(
        parts[0], parts[1], Integer.parseInt(parts[2]), VenueIds.NONE, VenueReport.Resent.NO);
  }

  /** References and trades share one range of ids. */
  Posting posting(int attempt) {
    String note = note();
    return Posting.of(IDS.trade(reference.id(), attempt), code(), Accounts.none())
        .with(new UserData(IDS.digest(note), 0, 0))
        .with(note);
  }

  @Override
  public int code() {
    return Code.REFERENCE;
  }

  @Override
  public String note() {
    String last =
        reference
            .report()
            .map(one -> VIA + one.venue() + ',' + one.session() + ',' + one.number())
            .orElse(reference.source());
    return (reference.action().text() + ' ' + reference.id() + ' ' + reference.trade() + ' ' + last)
        .strip();
  }

  @Override
  public String text() {
    String verb =
        switch (reference.action()) {
          case NEW, DUPLICATE -> "restates";
          case AMEND -> "asks to amend";
          case CANCEL -> "asks to cancel";
        };
    return "Message %s %s trade %s.".formatted(reference.id(), verb, reference.trade());
  }
}
