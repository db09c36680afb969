package io.tallystick.account.cluster;

import akka.actor.AddressFromURIString;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountMessage;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.chain.Chain;
import io.tallystick.base.Checks;
import io.tallystick.cluster.forward.BodyBytes;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.cluster.wire.WireCodec;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.protocol.policy.PolicyBytes;
import io.tallystick.settlement.Body;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Bytes of commands and answers (little-endian, behind the head that {@code cluster.wire}
 * describes).
 *
 * <pre>
 * kinds 1 … 4, 17, 20, 21, 23 … 28, commands: i64 sequence, text of the actor that takes the answer; then
 *   1 submit:     i32 remaining ms, body
 *   2 set policy: i64 if version, maker (two i64: high, low), i32 and bytes of the policy
 *   3 show
 *   4 approve:    what, key (two i64 each), i32 and bytes of the signature
 *  17 waiting:    u8 whether after a place; then i64 opened at, what (two i64); i32 limit
 *  20 grant rows: i32 remaining ms, chain (two i64), i32 rows, 128 bytes each, 32 bytes of the
 *                 whole chain's digest
 *  21 let wait:   i32 remaining ms, maker (two i64), i32 the maker's key, i32 rows, 128 bytes each
 *  23 waiting for a key: as 17, then the key (two i64)
 *  24 let wait, with names or notes: as 21, then i32 and bytes of those
 *  25 decline:    as 4
 *  26 inquire:    i32 rows, 128 bytes each
 *  27 decline with a reason: as 25, then its text
 *  28 past:       i64 opened at, what (two i64), i32 limit
 * kinds 5 … 7 and 18, answers: i64 sequence; then
 *   5 settled:    outcome
 *   6 document:   u8 waits, i32 and bytes
 *   7 problem:    error
 * kinds 8 and 9, where a shard is: i64 round, i32 shard; then
 *   8 question:   text of the actor that takes the answer
 *   9 answer:     text of the node's address
 *  18 granted:    i64 incarnation, 32 bytes of the rows' digest
 * kinds 19 and 22, told and not answered:
 *  19 conclude:   chain (two i64), u8 how, i32 timestamps, i64 each
 *  22 end wait:   what (two i64), u8 whether a policy forbade it, i32 result
 * kind 29, shards of ordinary accounts are moving: i32 shards, i32 each
 * </pre>
 */
final class AccountCodec implements WireCodec<AccountMessage> {
  private static final int VERSION = 1;
  private static final int SUBMIT = 1;
  private static final int SET_POLICY = 2;
  private static final int SHOW = 3;
  private static final int APPROVE = 4;
  private static final int SETTLED = 5;
  private static final int DOCUMENT = 6;
  private static final int PROBLEM = 7;
  private static final int WHERE = 8;
  private static final int HERE = 9;
  private static final int SHOW_WAITING = 17;
  private static final int GRANTED = 18;
  private static final int CONCLUDE = 19;
  private static final int GRANT_ROWS = 20;
  private static final int LET_WAIT = 21;
  private static final int END_WAIT = 22;
  private static final int SHOW_WAITING_FOR = 23;
  private static final int LET_ANNOTATED_WAIT = 24;
  private static final int DECLINE = 25;
  private static final int INQUIRE = 26;
  private static final int DECLINE_WITH_REASON = 27;
  private static final int SHOW_PAST = 28;
  private static final int MOVING = 29;
  private static final int FIXED_BYTES = WireWriter.HEADER_BYTES + 8 * Long.BYTES;
  private static final int BYTES_MAX = 1 << 20;
  private static final int SHARDS_MAX = 1 << 16;

  private final ExtendedActorSystem system;

  AccountCodec(ExtendedActorSystem system) {
    this.system = system;
  }

  private ActorRefResolver resolver() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }

  private String home(AccountCommand.Request asked) {
    return resolver().toSerializationFormat(addressed(asked).home());
  }

  private String asker(ShardQuery where) {
    return resolver().toSerializationFormat(where.asker());
  }

  private static Addressed addressed(AccountCommand.Request asked) {
    Checks.that(asked.reply() instanceof Addressed, "a command that travels can be answered");
    return (Addressed) asked.reply();
  }

  @Override
  public int bytes(AccountMessage message) {
    if (message instanceof AccountCommand.Request asked) {
      return FIXED_BYTES + WireWriter.textBytes(home(asked)) + payloadBytes(asked);
    }
    if (message instanceof ShardQuery where) {
      return FIXED_BYTES + WireWriter.textBytes(asker(where));
    }
    if (message instanceof ShardReport here) {
      return FIXED_BYTES + WireWriter.textBytes(here.home().toString());
    }
    if (message instanceof AccountCommand.Conclude conclude) {
      return FIXED_BYTES + conclude.timestamps().length * Long.BYTES;
    }
    if (message instanceof AccountCommand.EndWait) {
      return FIXED_BYTES;
    }
    if (message instanceof ShardsMoving moving) {
      return FIXED_BYTES + moving.shards().size() * Integer.BYTES;
    }
    RemoteAnswer answer = (RemoteAnswer) message;
    if (answer.problem() != null) {
      return FIXED_BYTES + WireErrors.bytes(answer.problem());
    }
    AccountAnswer given = answer.answer();
    if (given.outcome() != null) {
      return FIXED_BYTES + BodyBytes.bytesMax(given.outcome());
    }
    return FIXED_BYTES
        + (given.granted() != null ? given.granted().digest().length : given.document().length);
  }

  private static int payloadBytes(AccountCommand.Request asked) {
    if (asked instanceof AccountCommand.Submit submit) {
      return BodyBytes.bytes(submit.body());
    }
    if (asked instanceof AccountCommand.SetPolicy set) {
      return PolicyBytes.write(set.policy()).length;
    }
    if (asked instanceof AccountCommand.GrantRows ask) {
      return ask.rows().length + Sha256.BYTES;
    }
    if (asked instanceof AccountCommand.LetWait ask) {
      return ask.rows().length + Integer.BYTES + ask.annotations().length;
    }
    if (asked instanceof AccountCommand.Decline decline) {
      return decline.signature().length + WireWriter.textBytes(decline.reason());
    }
    if (asked instanceof AccountCommand.Inquire ask) {
      return ask.rows().length;
    }
    return asked instanceof AccountCommand.Approve approve ? approve.signature().length : 0;
  }

  @Override
  public void write(AccountMessage message, ByteBuffer target) {
    if (message instanceof AccountCommand.Request asked) {
      command(asked, target);
    } else if (message instanceof ShardQuery where) {
      shard(target, WHERE, where.round(), where.shard(), asker(where));
    } else if (message instanceof ShardReport here) {
      shard(target, HERE, here.round(), here.shard(), here.home().toString());
    } else if (message instanceof AccountCommand.Conclude conclude) {
      conclude(conclude, target);
    } else if (message instanceof AccountCommand.EndWait end) {
      WireWriter out = WireWriter.begin(target, VERSION, END_WAIT);
      id(out, end.what()).u8(end.refused() ? 1 : 0).i32(end.result()).finish();
    } else if (message instanceof ShardsMoving moving) {
      WireWriter out = WireWriter.begin(target, VERSION, MOVING).i32(moving.shards().size());
      moving.shards().forEach(out::i32);
      out.finish();
    } else {
      answer((RemoteAnswer) message, target);
    }
  }

  private static int kind(AccountCommand.Request asked) {
    if (asked instanceof AccountCommand.Submit) {
      return SUBMIT;
    }
    if (asked instanceof AccountCommand.SetPolicy) {
      return SET_POLICY;
    }
    if (asked instanceof AccountCommand.GrantRows) {
      return GRANT_ROWS;
    }
    if (asked instanceof AccountCommand.LetWait ask) {
      return ask.annotations().length == 0 ? LET_WAIT : LET_ANNOTATED_WAIT;
    }
    if (asked instanceof AccountCommand.ShowWaiting page) {
      return page.approver().equals(Id.ZERO) ? SHOW_WAITING : SHOW_WAITING_FOR;
    }
    if (asked instanceof AccountCommand.Decline decline) {
      return decline.reason().isEmpty() ? DECLINE : DECLINE_WITH_REASON;
    }
    if (asked instanceof AccountCommand.ShowPast) {
      return SHOW_PAST;
    }
    if (asked instanceof AccountCommand.Inquire) {
      return INQUIRE;
    }
    return asked instanceof AccountCommand.Show ? SHOW : APPROVE;
  }

  private void command(AccountCommand.Request asked, ByteBuffer target) {
    WireWriter out = WireWriter.begin(target, VERSION, kind(asked));
    out.i64(addressed(asked).sequence()).text(home(asked));
    if (asked instanceof AccountCommand.Submit submit) {
      BodyBytes.write(remaining(out, submit.deadlineNanos()), submit.body());
    } else if (asked instanceof AccountCommand.SetPolicy set) {
      id(out.i64(set.ifVersion()), set.maker());
      bytes(out, PolicyBytes.write(set.policy()));
    } else if (asked instanceof AccountCommand.Approve approve) {
      bytes(id(id(out, approve.what()), approve.key()), approve.signature());
    } else if (asked instanceof AccountCommand.Decline decline) {
      bytes(id(id(out, decline.what()), decline.key()), decline.signature());
      if (!decline.reason().isEmpty()) {
        out.text(decline.reason());
      }
    } else if (asked instanceof AccountCommand.ShowPast page) {
      id(out.i64(page.before().openedAt()), page.before().what()).i32(page.limit());
    } else if (asked instanceof AccountCommand.Inquire ask) {
      rows(out, ask.rows());
    } else if (asked instanceof AccountCommand.GrantRows ask) {
      rows(id(remaining(out, ask.deadlineNanos()), ask.chain()), ask.rows());
      out.bytes(ask.whole(), 0, Sha256.BYTES);
    } else if (asked instanceof AccountCommand.LetWait ask) {
      rows(id(remaining(out, ask.deadlineNanos()), ask.maker()).i32(ask.makerKey()), ask.rows());
      if (ask.annotations().length > 0) {
        bytes(out, ask.annotations());
      }
    } else if (asked instanceof AccountCommand.ShowWaiting page) {
      boolean first = page.after() == null;
      WaitingCursor after = first ? new WaitingCursor(0, Id.ZERO) : page.after();
      id(out.u8(first ? 0 : 1).i64(after.openedAt()), after.what()).i32(page.limit());
      if (!page.approver().equals(Id.ZERO)) {
        id(out, page.approver());
      }
    }
    out.finish();
  }

  private static WireWriter remaining(WireWriter out, long deadlineNanos) {
    long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    return out.i32((int) Math.max(0, Math.min(left, Integer.MAX_VALUE)));
  }

  private static void conclude(AccountCommand.Conclude conclude, ByteBuffer target) {
    WireWriter out = WireWriter.begin(target, VERSION, CONCLUDE);
    id(out, conclude.chain()).u8(conclude.how().number()).i32(conclude.timestamps().length);
    for (long timestamp : conclude.timestamps()) {
      out.i64(timestamp);
    }
    out.finish();
  }

  private static int kind(RemoteAnswer answer) {
    if (answer.problem() != null) {
      return PROBLEM;
    }
    if (answer.answer().outcome() != null) {
      return SETTLED;
    }
    return answer.answer().granted() != null ? GRANTED : DOCUMENT;
  }

  private static void answer(RemoteAnswer answer, ByteBuffer target) {
    int kind = kind(answer);
    WireWriter out = WireWriter.begin(target, VERSION, kind).i64(answer.sequence());
    switch (kind) {
      case PROBLEM -> WireErrors.write(out, answer.problem());
      case SETTLED -> BodyBytes.write(out, answer.answer().outcome());
      case GRANTED -> {
        AccountAnswer.Granted granted = answer.answer().granted();
        out.i64(granted.incarnation()).bytes(granted.digest(), 0, Sha256.BYTES);
      }
      default -> bytes(out.u8(answer.answer().waits() ? 1 : 0), answer.answer().document());
    }
    out.finish();
  }

  private static void shard(ByteBuffer target, int kind, long round, int shard, String text) {
    WireWriter.begin(target, VERSION, kind).i64(round).i32(shard).text(text).finish();
  }

  private static WireWriter id(WireWriter out, Id id) {
    return out.i64(id.high()).i64(id.low());
  }

  private static void rows(WireWriter out, byte[] rows) {
    out.i32(rows.length / Body.RECORD_BYTES).bytes(rows, 0, rows.length);
  }

  private static void bytes(WireWriter out, byte[] bytes) {
    out.i32(bytes.length).bytes(bytes, 0, bytes.length);
  }

  @Override
  public AccountMessage read(ByteBuffer source) {
    WireReader in = WireReader.of(source);
    if (in.version() != VERSION) {
      throw WireReader.damaged("a message of the unknown layout " + in.version());
    }
    int kind = in.kind();
    AccountMessage message =
        switch (kind) {
          case CONCLUDE -> readConclude(in);
          case END_WAIT -> new AccountCommand.EndWait(id(in), in.u8() == 1, in.i32());
          case MOVING -> readMoving(in);
          case WHERE, HERE -> readShard(in, kind, in.i64());
          case SETTLED, DOCUMENT, PROBLEM, GRANTED -> readAnswer(in, kind, in.i64());
          default -> readCommand(in, kind, in.i64());
        };
    in.end();
    return message;
  }

  private static AccountMessage readMoving(WireReader in) {
    return new ShardsMoving(
        IntStream.range(0, in.count(0, SHARDS_MAX, "moving shards"))
            .mapToObj(each -> in.count(0, SHARDS_MAX - 1, "shards"))
            .toList());
  }

  private static AccountMessage readConclude(WireReader in) {
    Id chain = id(in);
    int number = in.u8();
    long[] timestamps = new long[in.count(0, Chain.ROWS_MAX, "timestamps of a chain")];
    for (int i = 0; i < timestamps.length; i++) {
      timestamps[i] = in.i64();
    }
    for (AccountCommand.Conclusion how : AccountCommand.Conclusion.values()) {
      if (how.number() == number) {
        return new AccountCommand.Conclude(chain, how, timestamps);
      }
    }
    throw WireReader.damaged("an unknown end " + number + " of a chain");
  }

  private AccountMessage readCommand(WireReader in, int kind, long sequence) {
    ActorRef<RemoteAnswer> home = resolver().resolveActorRef(in.text());
    ReturnedReply reply = new ReturnedReply(home, sequence);
    return switch (kind) {
      case SUBMIT -> {
        long deadline = deadlineNanos(in);
        yield new AccountCommand.Submit(BodyBytes.readBody(in), deadline, reply);
      }
      case SET_POLICY -> {
        long ifVersion = in.i64();
        Id maker = id(in);
        yield new AccountCommand.SetPolicy(PolicyBytes.read(bytes(in)), ifVersion, maker, reply);
      }
      case SHOW -> new AccountCommand.Show(reply);
      case APPROVE -> new AccountCommand.Approve(id(in), id(in), bytes(in), reply);
      case DECLINE, DECLINE_WITH_REASON ->
          new AccountCommand.Decline(
              id(in), id(in), bytes(in), kind == DECLINE ? "" : in.text(), reply);
      case SHOW_PAST ->
          new AccountCommand.ShowPast(new WaitingCursor(in.i64(), id(in)), in.i32(), reply);
      case INQUIRE -> new AccountCommand.Inquire(rows(in), reply);
      case GRANT_ROWS -> {
        long deadline = deadlineNanos(in);
        Id chain = id(in);
        byte[] rows = rows(in);
        byte[] whole = in.bytes(Sha256.BYTES);
        yield new AccountCommand.GrantRows(chain, whole, rows, deadline, reply);
      }
      case LET_WAIT, LET_ANNOTATED_WAIT -> {
        long deadline = deadlineNanos(in);
        Id maker = id(in);
        int makerKey = in.i32();
        byte[] rows = rows(in);
        byte[] annotations = kind == LET_WAIT ? new byte[0] : bytes(in);
        yield new AccountCommand.LetWait(rows, annotations, maker, makerKey, deadline, reply);
      }
      case SHOW_WAITING, SHOW_WAITING_FOR -> {
        boolean first = in.u8() == 0;
        WaitingCursor after = new WaitingCursor(in.i64(), id(in));
        int limit = in.i32();
        Id approver = kind == SHOW_WAITING_FOR ? id(in) : Id.ZERO;
        yield new AccountCommand.ShowWaiting(first ? null : after, limit, approver, reply);
      }
      default -> throw WireReader.damaged("a message of the unknown kind " + kind);
    };
  }

  private static long deadlineNanos(WireReader in) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(in.i32());
  }

  private static AccountMessage readAnswer(WireReader in, int kind, long sequence) {
    return switch (kind) {
      case SETTLED ->
          new RemoteAnswer(sequence, AccountAnswer.settled(BodyBytes.readOutcome(in)), null);
      case DOCUMENT -> {
        boolean waits = in.u8() == 1;
        yield new RemoteAnswer(sequence, AccountAnswer.document(waits, bytes(in)), null);
      }
      case PROBLEM -> new RemoteAnswer(sequence, null, WireErrors.read(in));
      case GRANTED -> {
        long incarnation = in.i64();
        byte[] digest = in.bytes(Sha256.BYTES);
        yield new RemoteAnswer(
            sequence, AccountAnswer.granted(new AccountAnswer.Granted(incarnation, digest)), null);
      }
      default -> throw WireReader.damaged("a message of the unknown kind " + kind);
    };
  }

  private AccountMessage readShard(WireReader in, int kind, long round) {
    int shard = in.count(0, SHARDS_MAX - 1, "shards");
    return switch (kind) {
      case WHERE ->
          new ShardQuery(
              resolver().resolveActorRef(in.text()),
              shard,
              round,
              OwnAddress.of(Adapter.toTyped(system)));
      case HERE -> new ShardReport(shard, round, AddressFromURIString.parse(in.text()));
      default -> throw WireReader.damaged("a message of the unknown kind " + kind);
    };
  }

  private static Id id(WireReader in) {
    long high = in.i64();
    return new Id(high, in.i64());
  }

  private static byte[] rows(WireReader in) {
    return in.bytes(in.count(1, Chain.ROWS_MAX, "rows of a chain") * Body.RECORD_BYTES);
  }

  private static byte[] bytes(WireReader in) {
    return in.bytes(in.count(0, BYTES_MAX, "bytes of a value"));
  }
}
