package io.tallystick.program.ledger;

import java.util.List;

/**
 * Recent transfers whose refusal has used up their ids. The ledger keeps no notes of them.
 *
 * @param completeFromNs none is missing from this time on, in nanoseconds since 1970
 */
public record RefusedTransfers(List<Settled> transfers, long completeFromNs) {}
