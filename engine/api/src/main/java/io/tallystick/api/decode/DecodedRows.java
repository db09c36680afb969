package io.tallystick.api.decode;

import io.tallystick.participant.Submitter;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.util.List;

/**
 * The rows of a JSON body as request records.
 *
 * @param kind type of the rows
 * @param rows 1 … {@link Body#ROWS_MAX}
 * @param records {@code rows} records of 128 bytes
 * @param ids the id of each transfer or account, or code of each ledger, as written; responses
 *     repeat it
 * @param names names of accounts given by name, otherwise null; empty if there are none
 * @param single whether the body was one object instead of an array
 * @param internalIdRows rows whose {@code id} is an internal one ({@code 0x…}), which is accepted
 *     only if it exists
 * @param unknownLedgers rows whose ledger code is still unknown; their records contain 0 there
 * @param values variable-length values of participants and keys
 */
public record DecodedRows(
    BodyKind kind,
    int rows,
    byte[] records,
    List<String> ids,
    List<String> names,
    boolean single,
    List<Integer> internalIdRows,
    List<UnknownLedger> unknownLedgers,
    List<Body.Value> values) {

  /** A ledger code that was unknown when the row was decoded. */
  public record UnknownLedger(int row, String code) {}

  /** Converts the rows for the engine, which takes ownership of the records. */
  public Body toBody(boolean balances, Submitter submitter) {
    return new Body(kind, rows, records, names, balances, values, submitter);
  }
}
