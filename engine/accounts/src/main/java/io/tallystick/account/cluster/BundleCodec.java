package io.tallystick.account.cluster;

import akka.actor.AddressFromURIString;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.chain.Chain;
import io.tallystick.account.cluster.TransferBundle.Item;
import io.tallystick.account.cluster.TransferBundle.Moving;
import io.tallystick.account.cluster.TransferBundle.Transfer;
import io.tallystick.cluster.forward.BodyBytes;
import io.tallystick.cluster.outbox.Bundler;
import io.tallystick.cluster.wire.WireCodec;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.settlement.Body;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Bytes of a {@link TransferBundle} (little-endian, behind the head that {@code cluster.wire}
 * describes).
 *
 * <pre>
 * text of the sender's address, i64 run, i64 the receiver's run, i64 sent at, u8 whether it accepts
 * i32 items; each begins with its kind, u8:
 *   1 transfer:  i64 sequence, i64 deadline, body
 *   2 settled:   i64 sequence, outcome
 *   3 problem:   i64 sequence, error
 *   4 moving:    i32 shard
 * </pre>
 */
final class BundleCodec implements WireCodec<TransferBundle> {
  private static final int VERSION = 1;
  private static final int BUNDLE = 1;
  private static final int TRANSFER = 1;
  private static final int SETTLED = 2;
  private static final int PROBLEM = 3;
  private static final int MOVING = 4;
  private static final int HEAD_BYTES =
      WireWriter.HEADER_BYTES + 3 * Long.BYTES + 1 + Integer.BYTES;
  private static final int ITEM_HEAD_BYTES = 1 + 2 * Long.BYTES;

  /** Maximum size of an item. */
  static int itemBytes(Item item) {
    if (item instanceof Transfer transfer) {
      return ITEM_HEAD_BYTES + BodyBytes.bytes(transfer.body());
    }
    if (item instanceof RemoteAnswer answer) {
      return ITEM_HEAD_BYTES
          + (answer.problem() == null
              ? BodyBytes.bytesMax(answer.answer().outcome())
              : WireErrors.bytes(answer.problem()));
    }
    return ITEM_HEAD_BYTES;
  }

  @Override
  public int bytes(TransferBundle bundle) {
    return HEAD_BYTES
        + WireWriter.textBytes(bundle.from().toString())
        + bundle.items().stream().mapToInt(BundleCodec::itemBytes).sum();
  }

  @Override
  public void write(TransferBundle bundle, ByteBuffer target) {
    WireWriter out = WireWriter.begin(target, VERSION, BUNDLE).text(bundle.from().toString());
    out.i64(bundle.run()).i64(bundle.toRun()).i64(bundle.sentNanos()).u8(bundle.accepts() ? 1 : 0);
    out.i32(bundle.items().size());
    for (Item item : bundle.items()) {
      write(out, item);
    }
    out.finish();
  }

  private static void write(WireWriter out, Item item) {
    if (item instanceof Transfer transfer) {
      out.u8(TRANSFER).i64(transfer.sequence()).i64(transfer.deadlineNanos());
      BodyBytes.write(out, transfer.body());
    } else if (item instanceof RemoteAnswer answer) {
      if (answer.problem() == null) {
        BodyBytes.write(out.u8(SETTLED).i64(answer.sequence()), answer.answer().outcome());
      } else {
        WireErrors.write(out.u8(PROBLEM).i64(answer.sequence()), answer.problem());
      }
    } else {
      out.u8(MOVING).i32(((Moving) item).shard());
    }
  }

  @Override
  public TransferBundle read(ByteBuffer source) {
    WireReader in = WireReader.of(source);
    if (in.version() != VERSION || in.kind() != BUNDLE) {
      throw WireReader.damaged("a bundle of the unknown layout " + in.version());
    }
    TransferBundle bundle =
        new TransferBundle(
            AddressFromURIString.parse(in.text()),
            in.i64(),
            in.i64(),
            in.i64(),
            in.u8() == 1,
            items(in));
    in.end();
    return bundle;
  }

  private static List<Item> items(WireReader in) {
    List<Item> items = new ArrayList<>();
    for (int left = in.count(0, Bundler.BYTES_MAX, "items of a bundle"); left > 0; left--) {
      int kind = in.u8();
      items.add(
          switch (kind) {
            case TRANSFER -> transfer(in);
            case SETTLED ->
                new RemoteAnswer(in.i64(), AccountAnswer.settled(BodyBytes.readOutcome(in)), null);
            case PROBLEM -> new RemoteAnswer(in.i64(), null, WireErrors.read(in));
            case MOVING -> new Moving(in.i32());
            default -> throw WireReader.damaged("an item of the unknown kind " + kind);
          });
    }
    return items;
  }

  private static Transfer transfer(WireReader in) {
    long sequence = in.i64();
    long deadlineNanos = in.i64();
    Body body = BodyBytes.readBody(in);
    return new Transfer(Chain.debtor(body.records(), 0), sequence, deadlineNanos, body);
  }
}
