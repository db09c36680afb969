package io.tallystick.cluster.membership;

import akka.actor.AddressFromURIString;
import akka.remote.UniqueAddress;
import io.tallystick.cluster.membership.ClusterView.BrokenLink;
import io.tallystick.cluster.membership.ClusterView.Node;
import io.tallystick.cluster.membership.ClusterView.Status;
import io.tallystick.cluster.wire.WireCodec;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.cluster.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Encodes a view (little-endian, after the header described in {@code cluster.wire}): the viewer's
 * run; i32 number of members, each a run and u8 status; i32 number of broken links, each two runs.
 * A run is a text with the Akka address, and an i64 uid.
 */
final class ClusterViewCodec implements WireCodec<ClusterView> {
  private static final int VERSION = 1;
  private static final int VIEW = 1;
  private static final int MEMBERS_MAX = 256;

  /** By their numbers on the wire. */
  private static final List<Status> STATUSES =
      List.of(Status.JOINING, Status.UP, Status.LEAVING, Status.GONE);

  @Override
  public int bytes(ClusterView view) {
    return WireWriter.HEADER_BYTES
        + runBytes(view.viewer())
        + 2 * Integer.BYTES
        + view.members().stream().mapToInt(member -> runBytes(member.run()) + 1).sum()
        + view.brokenLinks().stream()
            .mapToInt(link -> runBytes(link.observer()) + runBytes(link.subject()))
            .sum();
  }

  private static int runBytes(UniqueAddress run) {
    return WireWriter.textBytes(run.address().toString()) + Long.BYTES;
  }

  @Override
  public void write(ClusterView view, ByteBuffer target) {
    WireWriter out = WireWriter.begin(target, VERSION, VIEW);
    writeRun(view.viewer(), out);
    out.i32(view.members().size());
    for (Node member : view.members()) {
      writeRun(member.run(), out);
      out.u8(STATUSES.indexOf(member.status()));
    }
    out.i32(view.brokenLinks().size());
    for (BrokenLink link : view.brokenLinks()) {
      writeRun(link.observer(), out);
      writeRun(link.subject(), out);
    }
    out.finish();
  }

  private static void writeRun(UniqueAddress run, WireWriter out) {
    out.text(run.address().toString()).i64(run.uid());
  }

  @Override
  public ClusterView read(ByteBuffer source) {
    WireReader in = WireReader.of(source);
    if (in.version() != VERSION || in.kind() != VIEW) {
      throw WireReader.damaged("a view of the unknown layout " + in.version());
    }
    UniqueAddress viewer = readRun(in);
    List<Node> members = new ArrayList<>();
    for (int left = in.count(0, MEMBERS_MAX, "number of members"); left > 0; left--) {
      members.add(new Node(readRun(in), status(in.u8())));
    }
    Set<BrokenLink> broken = new HashSet<>();
    for (int left = in.count(0, MEMBERS_MAX * MEMBERS_MAX, "number of links"); left > 0; left--) {
      broken.add(new BrokenLink(readRun(in), readRun(in)));
    }
    in.end();
    return new ClusterView(viewer, members, broken);
  }

  private static UniqueAddress readRun(WireReader in) {
    String address = in.text();
    if (address == null || AddressFromURIString.unapply(address).isEmpty()) {
      throw WireReader.damaged("a member without a valid address");
    }
    return new UniqueAddress(AddressFromURIString.parse(address), in.i64());
  }

  private static Status status(int number) {
    if (number >= STATUSES.size()) {
      throw WireReader.damaged("a member of the unknown status " + number);
    }
    return STATUSES.get(number);
  }
}
