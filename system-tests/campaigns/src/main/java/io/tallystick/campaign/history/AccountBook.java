package io.tallystick.campaign.history;

import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Accounts that clients use. Clients create more during the campaign. */
final class AccountBook {
  /** One account in this many may not be overdrawn: its debits may not exceed its credits. */
  static final int LIMITED_EVERY = 8;

  private final List<Id> plain = new ArrayList<>();
  private final List<Id> limited = new ArrayList<>();

  private final List<Id> guarded = new ArrayList<>();

  synchronized void add(Id id, int flags) {
    if ((flags & AccountFlags.GUARDED) != 0) {
      guarded.add(id);
    } else {
      ((flags & AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) != 0 ? limited : plain).add(id);
    }
  }

  /** A random account without limits. */
  synchronized Id plain(RandomGenerator random) {
    return plain.get(random.nextInt(plain.size()));
  }

  /** A random account whose debits may not exceed its credits. */
  synchronized Id limited(RandomGenerator random) {
    return limited.get(random.nextInt(limited.size()));
  }

  /** The guarded accounts, in the order of their creation. */
  synchronized List<Id> guarded() {
    return List.copyOf(guarded);
  }
}
