package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Parameters;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.member.KeyView;
import io.tallystick.ledger.member.ParticipantView;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.MemberDirectory.Holder;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.ParticipantCode;
import io.tallystick.protocol.member.KeyIds;
import java.util.Optional;

/**
 * The submitter in a search for transfers.
 *
 * @param participant its number; null for any, {@link #NOBODY} if none can match
 * @param key the signing key; null for any
 */
record SearchedSubmitter(Integer participant, KeyView key) {
  static final String PARTICIPANT = "submitter";
  static final String KEY = "key";

  /** A number that no submitter has. */
  private static final int NOBODY = 0xFFFF;

  /**
   * Well-formed parameters; participants and keys are looked up later, after the request's barrier.
   */
  record Wanted(String code, Id key) {
    static Wanted read(Parameters p) {
      String code = p.text(PARTICIPANT);
      if (code != null && !ParticipantCode.acceptable(code)) {
        throw ApiError.PARAMETER_MALFORMED.field(
            PARTICIPANT, code, "a participant: 1 to 32 of A-Z a-z 0-9 -");
      }
      String key = p.text(KEY);
      Id id = key == null ? null : KeyIds.parse(key);
      if (key != null && id == null) {
        throw ApiError.PARAMETER_MALFORMED.field(
            KEY, key, "a key's id: 32 hex digits in lower case");
      }
      return new Wanted(code, id);
    }

    /**
     * Looks up the participant and key.
     *
     * @throws TallystickException UNPROCESSABLE {@code submitter_unknown} for a key, and for a
     *     participant if the sender may see all of them
     */
    SearchedSubmitter in(MemberDirectory members, Visibility visibility) {
      Integer participant = code == null ? null : participant(members, visibility);
      if (key == null) {
        return new SearchedSubmitter(participant, null);
      }
      Holder holder =
          members
              .key(key)
              .filter(found -> visibility.ofParticipant(found.participant().code()))
              .orElseThrow(
                  () -> unknown(KEY, KeyIds.text(key), "must be the id of an existing key"));
      int owner = holder.participant().number();
      boolean both = participant == null || participant == owner;
      return new SearchedSubmitter(both ? owner : NOBODY, holder.key());
    }

    /** Keeps senders with limited visibility from finding out which participants exist. */
    private int participant(MemberDirectory members, Visibility visibility) {
      Optional<ParticipantView> found = members.participant(code);
      if (found.isEmpty() && visibility.all()) {
        throw unknown(PARTICIPANT, code, "must be the code of an existing participant");
      }
      return found.map(ParticipantView::number).orElse(NOBODY);
    }

    private static TallystickException unknown(String field, String value, String rule) {
      return ApiError.SUBMITTER_UNKNOWN.field(field, value, rule);
    }
  }

  Integer keyNumber() {
    return key == null ? null : key.number();
  }

  /** The later of the search's start and the key's addition, since no match can be older. */
  long from(long timestamp) {
    return key == null ? timestamp : Math.max(timestamp, key.addedAt());
  }

  /** The earlier of the search's end and the key's end. */
  long to(long timestamp) {
    return key == null || key.until() == 0 ? timestamp : Math.min(timestamp, key.until());
  }
}
