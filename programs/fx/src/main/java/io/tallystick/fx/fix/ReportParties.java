package io.tallystick.fx.fix;

import static io.tallystick.fx.fix.FixFields.invalid;
import static io.tallystick.fx.fix.FixFields.refused;

import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.file.FileCapture;
import io.tallystick.fx.load.Bics;
import io.tallystick.fx.load.DeskTables;
import io.tallystick.fx.load.FixSession;
import io.tallystick.fx.load.Member;
import io.tallystick.fx.trade.TradeRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quickfix.field.NoPartyIDs;
import quickfix.field.NoSides;
import quickfix.field.PartyID;
import quickfix.field.PartyRole;

/** Finds the bank's own side of a report, and the member that is its counterparty. Pure. */
final class ReportParties {
  /** RootPartyID and RootPartyRole, of FIX 5.0: parties of the whole report, not of a side. */
  private static final int ROOT_PARTY = 1117;

  private static final int ROOT_ROLE = 1119;

  private final FixSession session;
  private final int contraRole;
  private final DeskRules rules;
  private final Bics bics;

  ReportParties(FixSession session, DeskRules rules) {
    this.session = session;
    this.contraRole = session.dialect().counterpartyRole();
    this.rules = rules;
    this.bics = rules.tables().bics();
  }

  /**
   * The side that names the bank as executing firm, or else the only one that can be the bank's.
   */
  FixFields ownSide(List<FixFields> sides) {
    List<FixFields> named =
        sides.stream().filter(side -> isOwn(side, PartyRole.EXECUTING_FIRM)).toList();
    List<FixFields> own =
        !named.isEmpty()
            ? named
            : sides.stream()
                .filter(
                    side ->
                        parties(side, PartyRole.EXECUTING_FIRM)
                            .noneMatch(party -> member(party).isPresent()))
                .filter(side -> !isOwn(side, contraRole))
                .filter(
                    side ->
                        sides.stream().allMatch(other -> other == side || isOwn(other, contraRole)))
                .toList();
    if (own.size() != 1) {
      throw refused(
          FileCapture.PARTY_DIFFERS,
          NoSides.FIELD,
          "",
          "this session takes trades of "
              + session.member()
              + " only: name it on exactly one side, in 448 with 452=1");
    }
    return own.get(0);
  }

  private boolean isOwn(FixFields side, int role) {
    return parties(side, role)
        .anyMatch(party -> member(party).equals(Optional.of(session.member())));
  }

  /** The own side names it, or else the other side's executing firm is it, or else a root party. */
  String counterparty(FixFields report, List<FixFields> sides, FixFields own) {
    List<String> names = parties(own, contraRole).toList();
    if (names.isEmpty()) {
      names =
          sides.stream()
              .filter(side -> side != own)
              .flatMap(side -> parties(side, PartyRole.EXECUTING_FIRM))
              .toList();
    }
    if (names.isEmpty()) {
      requireOwnRoot(report);
      names = rootParties(report, contraRole).toList();
    }
    if (names.isEmpty()) {
      throw refused(
          TradeRow.FIELD_MISSING,
          PartyID.FIELD,
          "",
          "name the counterparty, with 452=" + contraRole);
    }
    List<String> members =
        names.stream().flatMap(name -> member(name).stream()).distinct().toList();
    if (members.isEmpty()) {
      throw refused(
          DeskTables.MEMBER_UNKNOWN,
          PartyID.FIELD,
          names.get(0),
          "no member has this name, BIC, LEI or CompID");
    }
    if (members.size() > 1) {
      throw invalid(PartyID.FIELD, String.join(" ", members), "one counterparty");
    }
    return members.get(0);
  }

  private void requireOwnRoot(FixFields report) {
    for (String firm : rootParties(report, PartyRole.EXECUTING_FIRM).toList()) {
      if (!member(firm).orElse(session.member()).equals(session.member())) {
        throw refused(
            FileCapture.PARTY_DIFFERS,
            ROOT_PARTY,
            firm,
            "this session takes trades of " + session.member() + " only");
      }
    }
  }

  private static Stream<String> rootParties(FixFields report, int role) {
    return report.split(ROOT_PARTY).stream()
        .filter(party -> party.first(ROOT_ROLE).equals(Integer.toString(role)))
        .map(party -> party.first(ROOT_PARTY));
  }

  private static Stream<String> parties(FixFields side, int role) {
    return side.group(NoPartyIDs.FIELD, PartyID.FIELD).stream()
        .filter(party -> party.first(PartyRole.FIELD).equals(Integer.toString(role)))
        .map(party -> party.text(PartyID.FIELD));
  }

  private Optional<String> member(String party) {
    return Optional.of(party)
        .filter(rules.tables().members()::containsKey)
        .or(() -> bics.member(party))
        .or(
            () ->
                rules.fixSessions().stream()
                    .filter(one -> one.compId().equals(party))
                    .map(FixSession::member)
                    .findFirst())
        .or(
            () ->
                rules.tables().members().values().stream()
                    .filter(one -> !party.isEmpty() && one.lei().equals(party))
                    .map(Member::id)
                    .findFirst());
  }
}
