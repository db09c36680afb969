package io.tallystick.program.ledger;

/**
 * A transfer or hold on a program's account that no program submitted.
 *
 * @param movement other participants' accounts as {@code @owner/name}, or by their ids
 * @param submitter code of the participant; empty without signed requests
 * @param timestampNs when it settled, in nanoseconds since 1970
 */
public record ForeignTransfer(
    PublicId id, int code, Movement movement, String submitter, long timestampNs) {}
