package io.tallystick.cards.scheme.table;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.RowResult;
import io.tallystick.program.approval.GuardedChange;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.TableChange;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** Puts tables in force: stores their text in the ledger, then their version. */
public final class TableLoading {
  private static final Set<TableName> OF_BANKS =
      Set.of(TableName.NOSTROS, TableName.SETTLEMENT_INSTRUCTIONS);

  private final Ledger ledger;
  private final ImportApprovals approvals;

  /**
   * @param changed tables that have a new version now; none while the change waits
   * @param unswitched the issuers that had not switched to forwarded messages. An import of {@code
   *     members} switches them all
   */
  public record Result(List<TableName> changed, boolean isWaiting, List<String> unswitched) {}

  public TableLoading(Ledger ledger) {
    this(ledger, new ImportApprovals(ledger));
  }

  public TableLoading(Ledger ledger, ImportApprovals approvals) {
    this.ledger = ledger;
    this.approvals = approvals;
  }

  /**
   * Checks new tables together with those in force, and puts in force what has changed.
   *
   * @param files rows of the tables that were given; the others stay as they are
   * @param who loads them
   * @return tables that have a new version now
   */
  public List<TableName> load(Map<TableName, List<Row>> files, String who) {
    Result result = load(files, who, (before, after) -> GuardedChange.NONE);
    Checks.that(!result.isWaiting(), "a caller that cannot wait has no approvers");
    return result.changed();
  }

  /**
   * The same, for a change that may have to wait for approval.
   *
   * @param guard gets the tables in force and the new ones, once these are checked
   */
  public Result load(
      Map<TableName, List<Row>> files,
      String who,
      BiFunction<Tables, Tables, GuardedChange> guard) {
    Catalogue catalogue = new Catalogue(ledger);
    Map<TableName, List<Row>> rows = new EnumMap<>(TableName.class);
    rows.putAll(catalogue.rowsAsOf(Long.MAX_VALUE));
    Tables before = Tables.of(rows);
    rows.putAll(files);
    Tables tables = Tables.of(rows);
    tables.refuseLost(before);
    Map<TableName, TableChange> changes = new EnumMap<>(TableName.class);
    for (TableName table : files.keySet()) {
      difference(catalogue, table, tables.text(table))
          .ifPresent(change -> changes.put(table, change));
    }
    tables.refuseUnpayableDisputeFees();
    refuseIncomplete(tables, files.keySet(), changes.keySet());
    tables.arnDigits().refuseTaken();
    if (changes.containsKey(TableName.BINS) && !tables.bins().routedIssuers().isEmpty()) {
      refuseRoutingOfKeptCards(before.bins(), tables.bins());
    }
    // Before the tables are in force, so that every member has accounts when its files are cleared.
    ledger.open(MemberAccounts.of(tables));
    GuardedChange guarded = guard.apply(before, tables);
    List<String> unswitched = tables.issuersUnswitchedIn(before);
    List<String> effects = new ArrayList<>();
    if (files.containsKey(TableName.MEMBERS) && !unswitched.isEmpty()) {
      effects.add(
          "Warning: this switches %s to forwarded messages. Their hosts must be ready for them."
              .formatted(String.join(", ", unswitched)));
    }
    effects.addAll(guarded.effects());
    Optional<List<TableName>> changed =
        changes.isEmpty()
            ? Optional.of(List.of())
            : change(changes, effects, guarded.isApprovedAlone(), who);
    return new Result(changed.orElse(List.of()), changed.isEmpty(), unswitched);
  }

  /** Stored tables may break these rules, and must not stop the import of other tables. */
  private static void refuseIncomplete(
      Tables tables, Set<TableName> imported, Set<TableName> changed) {
    if (changed.contains(TableName.MEMBERS) || changed.contains(TableName.SCHEME_FEES)) {
      tables.refuseUnpayableFees();
    }
    if (imported.contains(TableName.REASONS)) {
      tables.reasons().refuseMissingRepresentment();
    }
    if (imported.contains(TableName.FUNDING) || imported.contains(TableName.HOLIDAYS)) {
      tables.refuseUnknownHolidays();
    }
    tables.caps().refuseMissing(imported);
  }

  /** Their balances could no longer be spent, and their holds would not be posted. */
  private void refuseRoutingOfKeptCards(Bins before, Bins after) {
    SortedSet<String> kept = new TreeSet<>();
    ledger.forEach(
        Query.of(Code.CARD_STATE),
        change ->
            CardTokenForm.read(change.movement().debit())
                .ifPresent(card -> kept.add(card.first())));
    kept.removeIf(first -> before.isRouted(first) || !after.isRouted(first));
    if (!kept.isEmpty()) {
      throw CardError.RANGE_HAS_CARDS.error(
          "bins: cards that begin with "
              + kept.first()
              + " are kept on the ledger, so their range cannot be routed: leave them in a range"
              + " that is not routed");
    }
  }

  /** Returns the changed tables; empty while the change waits. */
  private Optional<List<TableName>> change(
      Map<TableName, TableChange> changes,
      List<String> effects,
      boolean areBanksApproved,
      String who) {
    changes.values().forEach(change -> submitParts(TableStore.parts(change.after())));
    boolean isApproved = areBanksApproved && OF_BANKS.containsAll(changes.keySet());
    if (isApproved || !approvals.isRequired()) {
      return Optional.of(putInForce(changes, who));
    }
    return approvals.changeTables(
        Subject.CARD_TABLES,
        List.copyOf(changes.values()),
        effects,
        RequestedTables.arguments(changes.values(), who),
        () -> putInForce(changes, who));
  }

  /** Empty if the text is in force already. */
  private static Optional<TableChange> difference(
      Catalogue catalogue, TableName table, String text) {
    Optional<Settled> inForce = catalogue.inForce(table, Long.MAX_VALUE);
    Optional<TableChanged> last = inForce.map(TableChanged::of);
    if (last.isPresent() && last.get().sha256().equals(Plain.sha256(text))) {
      return Optional.empty();
    }
    int number = last.map(TableChanged::number).orElse(0) + 1;
    return Optional.of(
        new TableChange(
            table.wireName(),
            number,
            inForce.map(catalogue::text).orElse(""),
            text,
            table.amountColumns()));
  }

  private void submitParts(List<Posting> parts) {
    for (Body body : Body.of(parts.stream().map(List::of).toList())) {
      Answers.allSettled(ledger.submit(body.rows()).join());
    }
  }

  /** In one chain, so that tables which were approved together never apply in part. */
  private List<TableName> putInForce(Map<TableName, TableChange> changes, String who) {
    List<Posting> rows = new ArrayList<>();
    changes.forEach(
        (table, change) ->
            rows.add(TableStore.inForce(table, change.after(), change.number(), who)));
    List<RowResult> results = ledger.submit(Ops.chain(rows)).join();
    List<TableName> tables = List.copyOf(changes.keySet());
    boolean isComplete = results.stream().allMatch(RowResult::isSettled);
    for (int at = 0; at < results.size() && !isComplete; at++) {
      refuseIfTaken(tables.get(at), results.get(at));
    }
    Answers.allSettled(results);
    return tables;
  }

  private static void refuseIfTaken(TableName table, RowResult result) {
    if (result.isTakenOtherwise() || result.isSettled()) {
      throw CardError.TABLE_CHANGED_MEANWHILE.error(
          "the table "
              + table.wireName()
              + " was changed at the same time: check it with cards table list, then load again");
    }
  }
}
