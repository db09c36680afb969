package io.tallystick.nostro.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.NostroChangeRequested;
import io.tallystick.nostro.event.NostroChangeRequested.Kind;
import io.tallystick.nostro.money.AccountClaims;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.BankRow;
import io.tallystick.nostro.table.HabitColumns;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.approval.GuardedChange;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.event.Evidence;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Guards changes of the tables {@code nostros} and {@code settlement-instructions}. The first
 * decides whether pay-outs have orders, and an account's name identifies what was booked on it. The
 * second decides where a member's money goes.
 */
public final class NostroChanges {
  /** A chain that waits for approval has at most 256 rows. */
  private static final int NOTES_MAX = 250;

  /** Their evidence must fit into the same chain. */
  private static final int PAYEES_SHOWN_MAX = 100;

  private final MemberMoney money;
  private final ToIntFunction<String> scales;

  /**
   * @param scales decimal places of a currency
   */
  public NostroChanges(MemberMoney money, ToIntFunction<String> scales) {
    this.money = money;
    this.scales = scales;
  }

  /**
   * Checks a change. Requests nothing.
   *
   * @param version differs for each time that either table came into force, so that an approval
   *     cannot be used again after the table has changed back
   * @throws TallystickException {@code nostro_lost}, {@code nostro_shared}, {@code
   *     sweep_account_used}
   */
  public GuardedChange check(BankTables inForce, BankTables next, String version) {
    List<Nostro> before = inForce.nostros();
    List<Nostro> after = next.nostros();
    Map<String, String> former = accounts(inForce);
    Map<String, String> payees = accounts(next);
    // A dropped instruction sends no money anywhere.
    payees.entrySet().removeAll(former.entrySet());
    if (before.equals(after) && payees.isEmpty()) {
      return GuardedChange.NONE;
    }
    for (Nostro nostro : before) {
      if (named(after, nostro).filter(nostro::isContinuedBy).isEmpty() && isInUse(nostro)) {
        throw BankError.NOSTRO_LOST.error(
            "nostros: %s has entries or orders, so its row must stay, with the same name, currency, use and account. Add a row above it for a new account"
                .formatted(nostro.name()));
      }
    }
    new AccountClaims(money).refuseShared(before, after);
    after.forEach(nostro -> refuseUsedSweepAccount(nostro, next));
    Evidence evidence = Evidence.NONE;
    for (Nostro old : before) {
      String typed = named(after, old).map(this::text).orElse("");
      evidence = evidence.typed(old.name(), typed, "the table in force", text(old));
    }
    List<NostroChangeRequested> lines =
        before.equals(after) ? new ArrayList<>() : lines(before, after);
    if (!payees.isEmpty()) {
      lines.add(new NostroChangeRequested(Kind.INSTRUCTIONS, Integer.toString(payees.size())));
    }
    String table = after.stream().map(this::text).collect(Collectors.joining("\n"));
    Id request = NostroChangeRequested.id(money.ids(), version, money.ids().digest(table + payees));
    Evidence shown = shown(evidence, former, payees);
    return new GuardedChange(
        Stream.concat(lines.stream().map(NostroChangeRequested::text), shown.sentences().stream())
            .toList(),
        money.ledger().find(request).isPresent());
  }

  /** Swept cash would come back as a member's pay-in, or count on two nostro accounts. */
  private static void refuseUsedSweepAccount(Nostro nostro, BankTables tables) {
    Stream<String> nostros =
        tables.nostros().stream()
            .filter(
                one ->
                    one.currency().equals(nostro.currency())
                        && nostro.isSweepAccount(one.account()))
            .map(one -> "the nostro account " + one.name());
    Stream<String> members =
        tables.instructions().stream()
            .filter(
                one ->
                    one.currency().equals(nostro.currency())
                        && nostro.isSweepAccount(one.account()))
            .map(one -> "the account of " + one.member() + " in settlement-instructions");
    Optional<String> user = Stream.concat(nostros, members).findFirst();
    if (user.isPresent()) {
      throw BankError.SWEEP_ACCOUNT_USED.error(
          "nostros: the sweep_account of %s is %s: name an account that has no other use, or leave it empty"
              .formatted(nostro.name(), user.get()));
    }
  }

  /** BIC, agent and account by member and currency. Without a nostro account none is in use. */
  private static Map<String, String> accounts(BankTables tables) {
    Map<String, String> accounts = new TreeMap<>();
    for (Instruction one :
        tables.nostros().isEmpty() ? List.<Instruction>of() : tables.instructions()) {
      accounts.put(
          one.member() + " in " + one.currency(),
          String.join(",", one.bic(), one.agentText(), one.account())
              + (one.intermediary().isEmpty() ? "" : " through " + one.intermediary()));
    }
    return accounts;
  }

  /** Each new account beside the one that it replaces, replacements first. */
  private static Evidence shown(
      Evidence evidence, Map<String, String> former, Map<String, String> payees) {
    Evidence all = evidence;
    List<String> sorted =
        payees.keySet().stream()
            .sorted(Comparator.comparing(one -> !former.containsKey(one)))
            .toList();
    for (String payee : sorted.subList(0, Math.min(sorted.size(), PAYEES_SHOWN_MAX))) {
      String before = former.getOrDefault(payee, "");
      all = all.typed("Account of " + payee, payees.get(payee), "the table in force", before);
    }
    return payees.size() <= PAYEES_SHOWN_MAX
        ? all
        : all.and(
            "Warning: %d further accounts are not shown. To see them all, decline this and have them imported in parts."
                .formatted(payees.size() - PAYEES_SHOWN_MAX));
  }

  private static Optional<Nostro> named(List<Nostro> table, Nostro nostro) {
    return table.stream().filter(one -> one.name().equals(nostro.name())).findFirst();
  }

  private boolean isInUse(Nostro nostro) {
    Balances balance = money.ledger().balance(new NostroAccount(money, nostro).bank());
    return balance.debitsPosted() != 0
        || balance.creditsPosted() != 0
        || OrderBook.of(money).hasOrders(nostro);
  }

  /**
   * The change as approvers see it. The order of rows counts, since a currency's first account
   * pays.
   */
  private List<NostroChangeRequested> lines(List<Nostro> before, List<Nostro> after) {
    List<NostroChangeRequested> lines = new ArrayList<>();
    String names = after.stream().map(Nostro::name).collect(Collectors.joining(" "));
    lines.add(new NostroChangeRequested(after.isEmpty() ? Kind.EMPTIED : Kind.LISTED, names));
    for (Nostro nostro : before) {
      if (named(after, nostro).isEmpty()) {
        String account = String.join(" ", nostro.name(), nostro.currency(), nostro.account());
        lines.add(new NostroChangeRequested(Kind.DROPPED, account));
      }
    }
    for (Nostro nostro : after) {
      if (!before.contains(nostro)) {
        Kind kind = named(before, nostro).isEmpty() ? Kind.ADDED : Kind.CHANGED;
        lines.add(new NostroChangeRequested(kind, text(nostro)));
      }
    }
    if (lines.size() > NOTES_MAX) {
      throw BankError.NOSTROS_TOO_MANY.error(
          "nostros: change fewer than " + NOTES_MAX + " rows with one load");
    }
    return lines;
  }

  private String text(Nostro nostro) {
    int scale = scales.applyAsInt(nostro.currency());
    long tolerance = nostro.receipts().claimTolerance();
    int firstHabit = BankRow.NOSTRO_COLUMNS.indexOf(HabitColumns.STATEMENTS);
    return String.join(",", nostro.texts(scale).subList(0, firstHabit))
        + labelled(
            "credit line",
            nostro.creditLine() == 0 ? "" : MinorUnits.format(nostro.creditLine(), scale))
        + labelled("statements", HabitColumns.statementsText(nostro.habits()))
        + labelled("statement due", HabitColumns.dueText(nostro.habits()))
        + labelled("sweep account", nostro.sweepAccount())
        + labelled("shared", nostro.receipts().isShared() ? "with other business" : "")
        + labelled("claim tolerance", tolerance == 0 ? "" : MinorUnits.format(tolerance, scale));
  }

  /** Omits an unused cell, since the id of a request follows from the text of its rows. */
  private static String labelled(String label, String cell) {
    return cell.isEmpty() ? "" : ',' + label + ' ' + cell;
  }
}
