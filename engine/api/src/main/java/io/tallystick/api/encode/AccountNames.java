package io.tallystick.api.encode;

import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.NamedAccount;
import java.util.function.IntFunction;

/**
 * Names accounts for one caller: by name in the caller's own scope, {@code @scope/name} in other
 * scopes, and by internal id if there is no name.
 *
 * @param scopeOf the scope of an owner's number
 * @param caller the caller's scope
 */
public record AccountNames(IntFunction<String> scopeOf, String caller) {
  /** The account's name for the caller, or its id. */
  public String of(AccountRow row) {
    return of(row.idHigh(), row.idLow(), row.name(), row.owner());
  }

  /** The account's name for the caller, or its id. */
  String of(long high, long low, String name, int owner) {
    if (name == null) {
      return IdText.of(high, low, caller);
    }
    if (name.charAt(0) == '@') {
      // Opened for another owner: the name already contains the opener's scope.
      String own = "@" + caller + "/";
      return name.startsWith(own) ? name.substring(own.length()) : name;
    }
    String scope = scopeOf.apply(owner);
    return scope.equals(caller) ? name : "@" + scope + "/" + name;
  }

  /** The account's name for the caller, or its id. */
  String of(NamedAccount account) {
    return of(account.id().high(), account.id().low(), account.name(), account.owner());
  }

  /** The code of an owner; null for the operator. */
  String owner(int owner) {
    String scope = scopeOf.apply(owner);
    return scope.isEmpty() ? null : scope;
  }
}
