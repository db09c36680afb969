package io.tallystick.program.event;

import io.tallystick.client.UserData;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/** A server takes, renews, ends or asks about its program's lease. */
public record LeaseRecorded(int code, LeaseNote content) implements Event {
  private static final KeyedIds IDS = new KeyedIds("lease:");

  /**
   * The ids of one lease.
   *
   * @param epoch of the last recovery. Each starts a new series, since a server from before it
   *     would continue at a number that the ledger has not reached
   */
  public record Series(LeasedProgram program, long epoch) {
    /** The {@code user_data_128} of its numbered transfers. */
    public Id key() {
      return Id.parse(program.seriesKey(epoch), Id.OPERATOR);
    }

    public Id numbered(long number) {
      return id(Long.toString(number));
    }

    /** The request that the writer of a numbered transfer yields. */
    public Id request(long number) {
      return id("request/" + number);
    }

    public Id probe(LeaseNote.Server standby, long count) {
      return id("probe/" + standby.host() + '/' + standby.nonce() + '/' + count);
    }

    private Id id(String ending) {
      return IDS.of(program.word() + '/' + epoch + '/' + ending);
    }
  }

  public static Optional<LeaseRecorded> read(TransferRow row) {
    return Codes.isOfLease(row.code())
        ? LeaseNote.parse(row.note()).map(content -> new LeaseRecorded(row.code(), content))
        : Optional.empty();
  }

  /**
   * The id of the probe that a card server books before its first lease. An acceptor of 0.8 stops
   * forwarding if a lease lacks it.
   */
  public static Id announcement(LeaseNote.Server server) {
    return IDS.of("announcement/" + server.host() + '/' + server.nonce());
  }

  public Posting posting(Id id) {
    return Posting.of(id, code, Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED))
        .with(note());
  }

  public Posting numbered(Series series, long number) {
    return posting(series.numbered(number))
        .with(new UserData(series.key(), number, LeaseNote.NUMBERED));
  }

  @Override
  public String note() {
    return content.print();
  }

  @Override
  public String text() {
    return "The server on "
        + content.server()
        + switch (content.kind()) {
          case HELD -> " is active.";
          case RELEASED -> " has stopped.";
          case YIELDED -> " has yielded to a standby.";
          case PROBE -> " checks whether the lease has expired.";
          case REQUEST -> " asks the active server to yield.";
        };
  }
}
