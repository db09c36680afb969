package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Stage;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** A card sale as its two members know it. Amounts are minor units. */
final class Sale {
  final int number;
  final String acquirer;
  final String issuer;
  final String card;
  final String currency;
  final Instant made;
  final String arn;

  /** A multiple of 20.00, so that all fees of the whole and of half of it are exact. */
  final long amount;

  /** Of its approval; empty without one. */
  String networkId = "";

  /** An advice is no approval: the issuer could not decline it. */
  boolean isAdvised;

  boolean isCleared;

  /** While a record about it has no result, its members send no other. */
  boolean isBusy;

  long refunded;

  /** The latest accepted step of its one dispute. */
  Optional<Stage> stage = Optional.empty();

  long contested;

  /** The part that the issuer has got back. */
  long chargedBack;

  Sale(int number, String acquirer, String card, String currency, long amount, Instant made) {
    this.number = number;
    this.acquirer = acquirer;
    this.issuer =
        Scheme.MEMBERS.stream()
            .filter(one -> card.startsWith(Scheme.bin(one)))
            .findFirst()
            .orElseThrow();
    this.card = card;
    this.currency = currency;
    this.amount = amount;
    this.made = made;
    this.arn = Arn.of(Scheme.bin(acquirer), day(), number);
  }

  LocalDate day() {
    return LocalDate.ofInstant(made, ZoneOffset.UTC);
  }

  @Override
  public String toString() {
    return "sale %d of %s %s from %s to %s"
        .formatted(number, currency, Scheme.decimal(amount), issuer, acquirer);
  }
}
