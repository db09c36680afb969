package io.tallystick.account.approval;

import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.MemberDirectory.Holder;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Approval;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The keys whose approvals count at a given time. A valid signature is not sufficient: approvals by
 * keys that have since been revoked, have expired or lost their role no longer count.
 *
 * <p>A key represents a person, together with all keys that it replaced or that replaced it. During
 * a rotation the old and the new key are both valid, but count as one approver.
 *
 * @param approvers ids of the current policy's approvers
 * @param members currently known keys
 * @param now ns since 1970
 * @param distinctParticipants whether all approvers of a participant together have one vote
 * @param names labels of keys, which decide nothing
 */
public record ApproverKeys(
    List<Id> approvers,
    MemberDirectory members,
    long now,
    boolean distinctParticipants,
    Map<Id, String> names) {
  /** Approvals count once per person. */
  public ApproverKeys(List<Id> approvers, MemberDirectory members, long now) {
    this(approvers, members, now, false, Map.of());
  }

  /** The name of a key's holder, which a rotation of her first key keeps. */
  public Optional<String> nameOf(Id key) {
    return Optional.ofNullable(names.getOrDefault(key, names.get(person(key))));
  }

  /** Number of people, or participants, whose approvals currently count. */
  public int counted(Approval waiting) {
    return (int)
        waiting.signed().stream()
            .map(Approval.Signed::key)
            .filter(key -> counts(waiting, key))
            .map(this::voter)
            .distinct()
            .count();
  }

  /** Whether a key can approve the request and its holder has not done so yet. */
  public boolean asks(Approval waiting, Id key) {
    return approvers.contains(key) && !isMaker(waiting, key) && !hasSigned(waiting, key);
  }

  private boolean counts(Approval waiting, Id key) {
    return approvers.contains(key) && may(key) && !isMaker(waiting, key);
  }

  /** Whether a key is valid and has the role to approve. */
  boolean may(Id key) {
    return members
        .key(key)
        .filter(holder -> holder.key().valid(now) && holder.submitter().may(Roles.APPROVE))
        .isPresent();
  }

  /**
   * The listed keys that the policy should replace: they have ended, or a rotation or revocation
   * will end them, and their holder has no other key in the list.
   */
  public List<Id> retired() {
    List<Id> people = approvers.stream().filter(key -> !isRetired(key)).map(this::person).toList();
    return approvers.stream().filter(key -> !people.contains(person(key))).toList();
  }

  private boolean isRetired(Id key) {
    return isGone(key) || members.key(key).orElseThrow().key().isWithdrawn();
  }

  /** Number of votes that can still be cast, now or later, without those of a key's holder. */
  int votesLeftWithout(Id excluded) {
    return (int)
        approvers.stream()
            .filter(key -> !isGone(key) && !person(key).equals(person(excluded)))
            .map(this::voter)
            .distinct()
            .count();
  }

  /** The party whose vote a key casts: its holder, or its participant by number. */
  private Id voter(Id key) {
    return distinctParticipants
        ? members.key(key).map(holder -> new Id(0, holder.participant().number())).orElse(key)
        : person(key);
  }

  /** Number of votes that can be cast for a request, which excludes its maker. */
  int leftFor(Approval waiting) {
    return (int)
        approvers.stream()
            .filter(key -> !isGone(key) && !isMaker(waiting, key))
            .map(this::voter)
            .distinct()
            .count();
  }

  /** Whether a key can never approve again: it is unknown or has ended. */
  private boolean isGone(Id key) {
    return members
        .key(key)
        .filter(holder -> holder.key().until() == 0 || now < holder.key().until())
        .isEmpty();
  }

  /**
   * Whether a key belongs to an operator; {@link Id#ZERO} means that no key is required, which
   * allows everything.
   */
  boolean isOperator(Id key) {
    return key.equals(Id.ZERO)
        || members.key(key).filter(holder -> holder.submitter().isOperator()).isPresent();
  }

  /** The key that made a request; empty without signed requests. */
  public Optional<Holder> maker(Approval waiting) {
    // Requests from other nodes identify their key only by its number.
    return waiting.maker().equals(Id.ZERO)
        ? members.key(waiting.makerKey())
        : members.key(waiting.maker());
  }

  /** Whether the request was made by the holder of a key. */
  boolean isMaker(Approval waiting, Id key) {
    Id maker = maker(waiting).map(holder -> holder.key().id()).orElse(waiting.maker());
    return !maker.equals(Id.ZERO) && person(maker).equals(person(key));
  }

  /**
   * Whether a key's holder has already approved. If that key no longer counts, its replacement may
   * approve again.
   */
  boolean hasSigned(Approval waiting, Id key) {
    Id person = person(key);
    return waiting.signed().stream()
        .map(Approval.Signed::key)
        .anyMatch(
            signed ->
                signed.equals(key) || (counts(waiting, signed) && person(signed).equals(person)));
  }

  /** The holder of a key, identified by the first key in the chain of replacements. */
  Id person(Id key) {
    Id first = key;
    Optional<Holder> holder = members.key(key);
    while (holder.isPresent()) {
      first = holder.get().key().id();
      // A key can only replace an older one, so this loop ends.
      holder = members.key(holder.get().key().asked().replaces());
    }
    return first;
  }
}
