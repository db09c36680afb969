package io.tallystick.api.encode;

import io.tallystick.settlement.Views.AccountRow;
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
    String scope = scopeOf.apply(owner);
    return scope.equals(caller) ? name : "@" + scope + "/" + name;
  }

  /** The code of an owner; null for the operator. */
  String owner(int owner) {
    String scope = scopeOf.apply(owner);
    return scope.isEmpty() ? null : scope;
  }
}
