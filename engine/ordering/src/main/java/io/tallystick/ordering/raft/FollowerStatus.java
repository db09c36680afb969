package io.tallystick.ordering.raft;

/**
 * The leader's view of another member.
 *
 * @param voter false for a learner
 * @param matchIndex highest index up to which its durable log is known to equal the leader's
 * @param active whether it responded within the shortest election timeout
 * @param behind whether it requires entries no longer in the leader's log
 * @param unconfirmedBytes payload that is on its way to it
 */
public record FollowerStatus(
    ReplicaId replica,
    boolean voter,
    long matchIndex,
    boolean active,
    boolean behind,
    long unconfirmedBytes) {}
