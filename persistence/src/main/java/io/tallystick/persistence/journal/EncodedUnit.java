package io.tallystick.persistence.journal;

/**
 * A unit that is ready to be written. Transfers shrink to a sixth, so a write that is limited by
 * its encoded size carries more of them, and holds less memory while it waits.
 *
 * @param bytes from {@link JournalUnitCodec#encode}
 */
record EncodedUnit(long number, long firstHeight, long lastHeight, byte[] lastHash, byte[] bytes)
    implements UnitEvent {
  static EncodedUnit of(JournalUnit unit) {
    return new EncodedUnit(
        unit.number(),
        unit.firstHeight(),
        unit.lastHeight(),
        unit.lastHash(),
        JournalUnitCodec.encode(unit));
  }

  @Override
  public String toString() {
    return number + " (heights " + firstHeight + " … " + lastHeight + ")";
  }
}
