package io.tallystick.cards.scheme.file;

/** The member that pays an amount or a fee of a transaction. */
public enum Payer {
  ISSUER,
  ACQUIRER;

  /** The names in tables. */
  public static final WireNames<Payer> NAMES = new WireNames<>(Payer.class);
}
