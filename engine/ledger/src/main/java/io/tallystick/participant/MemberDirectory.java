package io.tallystick.participant;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.error.LedgerError;
import io.tallystick.ledger.member.KeyView;
import io.tallystick.ledger.member.MemberReads;
import io.tallystick.ledger.member.ParticipantView;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.Roles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Participants and keys as last applied on this node, for all threads. The apply thread updates it
 * before the submitter of a change gets a response. The ledger checks permissions again when it
 * applies a request, so an outdated directory does no harm.
 */
public final class MemberDirectory {
  /** A key with its participant. */
  public record Holder(KeyView key, ParticipantView participant) {
    public Submitter submitter() {
      return Submitter.of(participant, key);
    }

    /**
     * Checks that the key is currently valid for its participant. Only for clients that have proved
     * possession of the private key: others must not learn its state.
     *
     * @param nowNanos nanoseconds since 1970
     * @throws TallystickException UNAUTHENTICATED: {@code participant_suspended}, {@code
     *     key_not_yet_valid}, {@code key_revoked}, {@code key_expired}
     */
    public void requireValid(long nowNanos) {
      if (participant.suspended()) {
        throw refused(
            LedgerError.PARTICIPANT_SUSPENDED, "The participant of this key is suspended.");
      }
      // A key without a start time is valid as soon as it is known, whatever this clock shows.
      if (nowNanos < key.from() && key.from() > key.addedAt()) {
        throw refused(LedgerError.KEY_NOT_YET_VALID, "The key is not valid yet.");
      }
      if (key.until() != 0 && nowNanos >= key.until()) {
        throw key.revoked()
            ? refused(LedgerError.KEY_REVOKED, "The key was revoked.")
            : refused(LedgerError.KEY_EXPIRED, "The key has expired.");
      }
    }

    private static TallystickException refused(ErrorCode code, String why) {
      return code.error(why);
    }
  }

  private final Map<Id, KeyView> keys = new ConcurrentHashMap<>();
  private final Map<Integer, Id> keyIds = new ConcurrentHashMap<>();
  private final Map<Integer, ParticipantView> participants = new ConcurrentHashMap<>();
  private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
  private final CredentialExpiries expiries = new CredentialExpiries(this);

  public CredentialExpiries expiries() {
    return expiries;
  }

  Iterable<KeyView> keys() {
    return keys.values();
  }

  public Optional<Holder> key(Id keyId) {
    KeyView key = keys.get(keyId);
    return key == null
        ? Optional.empty()
        : Optional.of(new Holder(key, participants.get(key.participant())));
  }

  /** Finds a key by its number, which other nodes use in forwarded requests. */
  public Optional<Holder> key(int number) {
    return Optional.ofNullable(keyIds.get(number)).flatMap(this::key);
  }

  public Optional<ParticipantView> participant(String code) {
    return Optional.ofNullable(numbers.get(code)).map(participants::get);
  }

  public boolean hasParticipants() {
    return !participants.isEmpty();
  }

  /** The scope of an owner's accounts: a participant's code, or empty for the operator. */
  public String scope(int owner) {
    ParticipantView participant = participants.get(owner);
    return participant == null || participant.isOperator() ? Id.OPERATOR : participant.code();
  }

  /** The code of a participant; empty for 0 and unknown numbers. */
  public String code(int number) {
    ParticipantView participant = participants.get(number);
    return participant == null ? "" : participant.code();
  }

  /**
   * Whether an operator ever had a key. From then on, requests require keys, whatever happened to
   * that one.
   */
  public boolean anyOperatorKey() {
    return keys.values().stream()
        .anyMatch(
            key ->
                (key.roles() & Roles.OPERATOR) != 0
                    && participants.get(key.participant()).isOperator());
  }

  /** Loads everything. Called by the apply thread, or before it starts. */
  public void takeAll(MemberReads reads) {
    for (int number = 1; number <= reads.participantCount(); number++) {
      put(reads.participant(number));
    }
    for (int number = 1; number <= reads.keyCount(); number++) {
      put(reads.key(number));
    }
  }

  /** Updates a participant with its keys. Called by the apply thread. */
  public void take(ParticipantView participant, List<KeyView> itsKeys) {
    put(participant);
    itsKeys.forEach(this::put);
  }

  private void put(ParticipantView participant) {
    participants.put(participant.number(), participant);
    numbers.put(participant.code(), participant.number());
  }

  private void put(KeyView key) {
    keys.put(key.id(), key);
    keyIds.put(key.number(), key.id());
  }
}
