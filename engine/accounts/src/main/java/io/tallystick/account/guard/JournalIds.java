package io.tallystick.account.guard;

import io.tallystick.protocol.Id;
import java.util.Optional;

/** Names of guarded accounts in the journal of policies. */
public final class JournalIds {
  private static final String PREFIX = "account-";

  private JournalIds() {}

  public static String of(Id account) {
    return PREFIX + account.toHex();
  }

  /** The account with this name; empty if there is none. */
  public static Optional<Id> account(String id) {
    return id.startsWith(PREFIX)
        ? Optional.of(Id.parse(id.substring(PREFIX.length()), Id.OPERATOR))
        : Optional.empty();
  }
}
