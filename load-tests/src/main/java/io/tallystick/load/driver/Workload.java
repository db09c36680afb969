package io.tallystick.load.driver;

import io.tallystick.load.http.RequestHead;
import io.tallystick.load.wire.SplitMix64;
import io.tallystick.protocol.signature.RequestSigner;
import java.net.URI;
import java.util.concurrent.atomic.AtomicLong;

/** The rows and requests of one run's connections, which are numbered from 0. */
final class Workload {
  private final DriverOptions options;
  private final RequestSigner signer;
  private final AccountIds accountIds;
  private final int ledgerNumber;
  private final long seed;
  private final AtomicLong nextOrderedId = new AtomicLong(1);

  /**
   * @param signer signs every request; null for none
   */
  Workload(
      DriverOptions options,
      RequestSigner signer,
      AccountIds accountIds,
      int ledgerNumber,
      long seed) {
    this.options = options;
    this.signer = signer;
    this.accountIds = accountIds;
    this.ledgerNumber = ledgerNumber;
    this.seed = seed;
  }

  private AccountDraw accountDraw(long own) {
    Scenario scenario = options.scenario;
    return AccountDraw.of(
        scenario.firstAccount(), options.accounts(), scenario.zipfExponent(), own);
  }

  RowSource rows(int index) {
    long own = SplitMix64.derive(seed, index);
    IdSource ids =
        options.ids == DriverOptions.Ids.ordered
            ? IdSource.ordered(SplitMix64.derive(seed, -1) >>> 1, nextOrderedId)
            : IdSource.random(SplitMix64.derive(own, 1));
    int rows = options.rows();
    Scenario scenario = options.scenario;
    RowSource source =
        new UniformRows(
            ids, SplitMix64.derive(own, 2), scenario.firstAccount(), options.accounts());
    source =
        scenario.zipfExponent() == 0
            ? source
            : new DrawnRows(source, accountDraw(SplitMix64.derive(own, 3)));
    return switch (scenario.shape()) {
      case SINGLE_PHASE -> source;
      case TWO_PHASE -> new TwoPhaseRows(source, rows);
      case ESCROW ->
          new EscrowRows(
              new TwoPhaseRows(source, rows), scenario.chainRows(), scenario.firstAccount());
      case LINKED -> new LinkedRows(source, scenario.chainRows());
    };
  }

  RequestWriter requests(int index, URI server) {
    long own = SplitMix64.derive(seed, index);
    Scenario scenario = options.scenario;
    RowSource source = rows(index);
    int rows = options.rows();
    RequestWriter writes =
        scenario.encoding() == Scenario.Encoding.BINARY
            ? TransferRequests.binary(server, source, accountIds, rows, ledgerNumber)
            : TransferRequests.json(server, source, rows, options.ledger);
    if (signer != null) {
      return new SignedRequests(writes, signer, RequestHead.PATH);
    }
    return scenario.reads()
        ? new MixedRequests(
            writes,
            server,
            scenario.readPercent(),
            accountDraw(SplitMix64.derive(own, 5)),
            SplitMix64.derive(own, 4))
        : writes;
  }
}
