package io.tallystick.cards.card;

import io.tallystick.cards.file.Field;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.RecordNote;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.Original;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.cards.table.Member;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds out which records concern cards whose balances are on the ledger. Thread-safe. */
public final class KeptCards {
  private final Ledger ledger;
  private final Set<String> issuerAccounts;
  private final Set<String> issuers;

  public record OnCard(RecordTransfers transfers, CardAccounts accounts) {}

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

  public boolean hasIssuer(String member) {
    return issuers.contains(member);
  }

  /** Whether any card of the issuer has the currency. */
  private boolean hasIssuer(CardAccounts accounts) {
    return issuerAccounts.contains(accounts.issuerAccount());
  }

  /** Those of the records whose cards are kept here, in the same order. */
  public List<OnCard> waiting(List<RecordTransfers> all) {
    List<RecordTransfers> records = all.stream().filter(one -> hasIssuer(one.issuer())).toList();
    Set<String> tokens =
        records.stream().map(one -> one.presentment().card().token()).collect(Collectors.toSet());
    Set<String> existing = ledger.cardholderBalances(tokens).keySet();
    Ids ids = new Ids();
    List<Id> originalIds =
        records.stream()
            .map(RecordTransfers::presentment)
            .filter(Presentment::reversal)
            .map(reversal -> RecordRows.originalId(reversal, ids))
            .toList();
    Iterator<Lookup> originals = ledger.findAll(originalIds).iterator();
    List<OnCard> waiting = new ArrayList<>();
    for (RecordTransfers one : records) {
      Presentment record = one.presentment();
      // A reversal concerns its original's card, whichever it names itself.
      Optional<CardAccounts> accounts =
          record.reversal()
              ? originals.next().transfer().map(row -> CardAccounts.of(row.movement()))
              : Optional.of(
                      new CardAccounts(record.card().token(), one.issuer(), record.currency()))
                  .filter(card -> existing.contains(card.token()) && hasIssuer(card));
      if (accounts.isPresent() || existing.contains(record.card().token())) {
        waiting.add(new OnCard(one, accounts.orElse(null)));
      }
    }
    return waiting;
  }

  /** Those of the cards that exist in the stated currency. */
  public Set<CardAccounts> existing(List<CardAccounts> cards) {
    Ids ids = new Ids();
    Iterator<Lookup> openings =
        ledger
            .findAll(cards.stream().map(card -> CardState.id(card.token(), 1, ids)).toList())
            .iterator();
    Set<CardAccounts> existing = new HashSet<>();
    for (CardAccounts card : cards) {
      openings
          .next()
          .transfer()
          .filter(opened -> opened.movement().ledger().equals(card.currency()))
          .ifPresent(opened -> existing.add(card));
    }
    return existing;
  }

  /** The accounts of a sale's card, if that is kept here in the sale's currency. */
  public Optional<CardAccounts> of(Original sale) {
    return of(Map.of("", sale)).values().stream().findFirst();
  }

  /** By ARN, the accounts of those sales' cards that are kept here in the sale's currency. */
  public Map<String, CardAccounts> of(Map<String, Original> sales) {
    Map<String, CardAccounts> cards = new HashMap<>();
    sales.forEach(
        (arn, sale) -> {
          if (hasIssuer(sale.issuer())) {
            String currency = sale.principal().movement().ledger();
            cards.put(arn, new CardAccounts(token(sale), sale.issuer(), currency));
          }
        });
    cards.values().retainAll(existing(cards.values().stream().filter(this::hasIssuer).toList()));
    return cards;
  }

  private static String token(Original sale) {
    return RecordNote.field(sale.principal().note(), Field.CARD);
  }
}
