package io.tallystick.api.encode;

import io.tallystick.participant.MemberDirectory;
import io.tallystick.protocol.member.KeyIds;
import java.util.function.Predicate;

/** Identifies submitters to the reader of a response: participants by code, keys by id. */
public final class SubmitterText {
  private final MemberDirectory members;
  private final Predicate<String> showsKeys;

  /**
   * @param showsKeys whether the reader may see the keys of the participant with this code
   */
  public SubmitterText(MemberDirectory members, Predicate<String> showsKeys) {
    this.members = members;
    this.showsKeys = showsKeys;
  }

  /** The code of the participant with this number. */
  String participant(int number) {
    return members.code(number);
  }

  /** The id of the key with this number; null for 0 and for keys that the reader may not see. */
  String key(int number) {
    return members
        .key(number)
        .filter(holder -> showsKeys.test(holder.participant().code()))
        .map(holder -> KeyIds.text(holder.key().id()))
        .orElse(null);
  }
}
