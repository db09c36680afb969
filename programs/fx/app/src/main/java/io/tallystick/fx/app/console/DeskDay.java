package io.tallystick.fx.app.console;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Downloads;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.ledger.Ledger;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The desk at one reading of a page. */
public abstract class DeskDay {
  private final Reading reading;

  /**
   * The desk's files.
   *
   * @param option for commands, to use the same folder as the pages
   */
  public record Folder(List<String> option, Downloads downloads) {}

  /** The sources of a page other than the desk. */
  public record Reading(NostroAccounts nostros, PageClock clock, Folder folder) {}

  protected DeskDay(Reading reading) {
    this.reading = reading;
  }

  public abstract Desk desk();

  /** This kind of desk's word for a trade that both banks have stated. */
  protected abstract String matchedWord();

  public Ledger ledger() {
    return desk().ledger();
  }

  public DeskRules rules() {
    return desk().rules();
  }

  public NostroAccounts nostros() {
    return reading.nostros;
  }

  public PageClock clock() {
    return reading.clock;
  }

  public Folder folder() {
    return reading.folder;
  }

  public Collection<Member> banks() {
    return rules().tables().members().values();
  }

  public Cell money(long minorUnits, String currency) {
    return Cell.money(minorUnits, currency, rules().scales().of(currency));
  }

  /** An amount with its currency, for a sentence. */
  public String named(long minorUnits, String currency) {
    return money(minorUnits, currency).phrase();
  }

  /** A trade by its label or id; empty also for a text that is neither. */
  public Optional<TradeView> find(String label) {
    TradeId id;
    try {
      id = TradeId.ofLabel(label);
    } catch (TallystickException malformed) {
      return Optional.empty();
    }
    return desk().find(id);
  }
}
