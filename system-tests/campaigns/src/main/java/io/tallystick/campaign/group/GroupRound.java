package io.tallystick.campaign.group;

import org.HdrHistogram.Histogram;

/**
 * Measurements of one round.
 *
 * @param number from 1
 * @param what description of the injected fault
 * @param unavailableMs longest period without a 200 response
 * @param latencyMs from the time at which a body was due until its response
 * @param recoverMs from the repair of the fault until all nodes were ready and could vote
 * @param levelMs from the end of the load until all nodes and the journal held the same data
 * @param height settled height at the end
 * @param records stored records at the end
 * @param unknownOutcomes attempts that ended without a response
 * @param findings total findings of the campaign at the end of the round
 */
record GroupRound(
    int number,
    GroupFault fault,
    String what,
    long unavailableMs,
    Histogram latencyMs,
    long recoverMs,
    long levelMs,
    long height,
    long records,
    long unknownOutcomes,
    long findings) {}
