package io.tallystick.api.endpoint.submission;

import java.util.List;

/**
 * The form of a response.
 *
 * @param ids the rows' ids as written, or null if only the records contain them
 * @param resolvesChains see {@link SettledChains}; otherwise the results are the ledger's own
 */
record ResponseForm(List<String> ids, boolean resolvesChains, OutcomeEncoder encoder) {}
