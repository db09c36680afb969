package io.tallystick.cards.flow;

import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.CardState;
import io.tallystick.cards.clearing.Original;
import io.tallystick.cards.file.Field;
import io.tallystick.cards.file.RecordNote;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.table.Member;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds out which records concern cards whose balances are on the ledger. Thread-safe. */
public final class KeptCards {
  private final Ledger ledger;
  private final Set<String> issuerAccounts;
  private final Set<String> issuers;

  /** Reads which issuers keep cards here. The records of all others cost no further request. */
  public KeptCards(Ledger ledger, Collection<Member> members) {
    this.ledger = ledger;
    List<String> possible = new ArrayList<>();
    for (Member member : members) {
      member
          .currencies()
          .forEach(one -> possible.add(CardholderAccounts.issuer(member.code(), one)));
    }
    issuerAccounts = ledger.cardholderBalances(possible).keySet();
    issuers = issuerAccounts.stream().map(Accounts::memberOf).collect(Collectors.toSet());
  }

  public boolean isEmpty() {
    return issuers.isEmpty();
  }

  boolean hasIssuer(String member) {
    return issuers.contains(member);
  }

  /** Whether any card of the issuer has the currency. */
  boolean hasIssuer(CardAccounts accounts) {
    return issuerAccounts.contains(accounts.issuerAccount());
  }

  Set<String> existing(Set<String> tokens) {
    return ledger.cardholderBalances(tokens).keySet();
  }

  /** The accounts of a sale's card, if that is kept here in the sale's currency. */
  Optional<CardAccounts> of(Original sale) {
    if (!hasIssuer(sale.issuer())) {
      return Optional.empty();
    }
    String token = RecordNote.field(sale.principal().note(), Field.CARD);
    return ledger
        .find(CardState.id(token, 1, new Ids()))
        .map(opened -> new CardAccounts(token, sale.issuer(), opened.movement().ledger()))
        .filter(card -> card.currency().equals(sale.principal().movement().ledger()))
        .filter(this::hasIssuer);
  }
}
