package io.tallystick.client;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An account to open.
 *
 * @param id a name such as {@code customer:1}, or a number in digits
 * @param ledger its ledger's code or number
 * @param code the kind of account, 1 to 65535; its meaning is up to you
 * @param flags its properties
 * @param userData numbers stored with it
 * @param owner in a private ledger, the participant for whom it is opened; empty for the caller
 */
public record NewAccount(
    String id, String ledger, int code, Set<AccountFlag> flags, UserData userData, String owner)
    implements JsonRecord {
  public NewAccount {
    flags = Set.copyOf(flags);
  }

  /** An account of the caller. */
  public NewAccount(String id, String ledger, int code, Set<AccountFlag> flags, UserData userData) {
    this(id, ledger, code, flags, userData, "");
  }

  /** An account without flags and numbers. */
  public static NewAccount of(String id, String ledger, int code) {
    return new NewAccount(id, ledger, code, Set.of(), UserData.NONE);
  }

  /** Returns a copy with these flags. */
  public NewAccount with(AccountFlag... properties) {
    return new NewAccount(id, ledger, code, Set.of(properties), userData, owner);
  }

  /** Returns a copy with {@link AccountFlag#RESTRICTED} in addition to its flags. */
  public NewAccount asRestricted() {
    Set<AccountFlag> all = EnumSet.of(AccountFlag.RESTRICTED);
    all.addAll(flags);
    return new NewAccount(id, ledger, code, all, userData, owner);
  }

  /** Returns a copy with these numbers. */
  public NewAccount with(UserData numbers) {
    return new NewAccount(id, ledger, code, flags, numbers, owner);
  }

  /** Returns a copy that the registrar of a private ledger opens for a participant. */
  public NewAccount ownedBy(String participant) {
    return new NewAccount(id, ledger, code, flags, userData, participant);
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields().all(Json.onlyRow(TransferJson.accounts(List.of(this))));
  }
}
