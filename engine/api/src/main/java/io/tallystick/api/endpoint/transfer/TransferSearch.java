package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.endpoint.LedgerCodes;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.SearchedValues;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.http.Parameters;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.TransferFilter;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The conditions that the list of transfers and their sums share. */
record TransferSearch(
    Parameters parameters,
    SearchedValues values,
    SearchedSubmitter.Wanted wanted,
    HistoryFilter range) {
  /** Names of the conditions, followed by an endpoint's own parameters. */
  static String[] parametersAnd(String... own) {
    return Stream.concat(
            Stream.of(
                "user_data_128",
                "user_data_64",
                "user_data_32",
                "code",
                "ledger",
                SearchedSubmitter.PARTICIPANT,
                SearchedSubmitter.KEY,
                "from",
                "to",
                ReadContext.AMOUNT_MIN,
                ReadContext.AMOUNT_MAX,
                "cursor",
                ReadContext.CONSISTENCY),
            Stream.of(own))
        .toArray(String[]::new);
  }

  static TransferSearch read(Parameters p, ReadContext context) {
    return new TransferSearch(
        p, SearchedValues.read(p), SearchedSubmitter.Wanted.read(p), context.history(p));
  }

  /** Looks up ledger, participant and key; after the request's barrier. */
  CompletionStage<TransferFilter> filter(Queries queries, Visibility visibility) {
    return new LedgerCodes(queries)
        .parameter(parameters)
        .thenApply(ledger -> filter(ledger, wanted.in(queries.members(), visibility), visibility));
  }

  private TransferFilter filter(
      Integer ledger, SearchedSubmitter submitter, Visibility visibility) {
    return new TransferFilter(
        values.userData64(),
        values.userData32(),
        values.userData128(),
        values.code(),
        ledger,
        submitter.participant(),
        submitter.keyNumber(),
        submitter.from(range.fromTimestamp()),
        submitter.to(range.toTimestamp()),
        range.cursor(),
        range.limit(),
        visibility.all() ? null : visibility::of,
        range.amounts());
  }
}
