package io.tallystick.program.ledger;

import io.tallystick.protocol.Id;

/**
 * The id under which the ledger stores a transfer, the same for every participant. With signed
 * requests it differs from the {@link Id} with which the program submitted the transfer.
 *
 * @param number the stored id
 */
public record PublicId(Id number) {
  /** No transfer. */
  public static final PublicId NONE = new PublicId(Id.ZERO);

  /** {@code 0x} and 32 hex digits, as commands and requests take it. */
  public String toReference() {
    return "0x" + this;
  }

  /** 32 hex digits. */
  @Override
  public String toString() {
    return KeyedIds.hex(number);
  }
}
