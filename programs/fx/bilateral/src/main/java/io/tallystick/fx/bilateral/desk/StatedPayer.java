package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.trades.load.Member;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.event.PayOutTerms;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who has paid a credit that is in no counterparty's account.
 *
 * @param name a member's id, or the bank's words for a stranger; empty if no report states a payer
 */
record StatedPayer(String name, boolean isStranger) {
  static StatedPayer of(BankPayment payment, List<Wording> reports, Collection<Member> members) {
    StatedPayer none = new StatedPayer("", false);
    if (payment.amount() < 0) {
      return none;
    }
    Stream<StatedPayer> byInstruction =
        payment.reports().stream().map(one -> new StatedPayer(one.payer().member(), false));
    return Stream.concat(byInstruction, reports.stream().map(one -> of(one.party(), members)))
        .filter(one -> !one.name.isEmpty())
        .findFirst()
        .orElse(none);
  }

  private static StatedPayer of(Counterparty party, Collection<Member> members) {
    List<Member> fitting = members.stream().filter(one -> is(party, one)).toList();
    return fitting.size() == 1
        ? new StatedPayer(fitting.get(0).id(), false)
        : new StatedPayer(
            Stream.of(party.name(), party.bic(), party.account())
                .filter(one -> !one.isEmpty())
                .collect(Collectors.joining(" ")),
            true);
  }

  private static boolean is(Counterparty party, Member member) {
    return party.bic().isEmpty()
        ? !party.name().isEmpty()
            && PayOutTerms.plain(party.name()).equals(PayOutTerms.plain(member.name()))
        : party.bic().regionMatches(true, 0, member.bic(), 0, Nostro.BANK_LENGTH);
  }
}
