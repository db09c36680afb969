package io.tallystick.program.memory;

import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.ledger.Grants;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.InMemoryLedger.Policy;
import io.tallystick.program.memory.MemoryNode.Sender;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Body;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Imitates the actor of {@link Ops#CONTROL}, with one policy: every debit needs an approval. Like
 * the actor, it first submits a request without grants, and lets it wait if the ledger misses them.
 * Not thread-safe.
 */
final class ControlApprovals {
  /** The actors see only single transfers, and single chains up to this length. */
  private static final int CHAIN_ROWS_MAX = 256;

  private final MemoryNode node;

  /** By their records, oldest first. */
  private final Map<ByteBuffer, List<Transfer>> waiting = new LinkedHashMap<>();

  private Policy policy = Policy.APPROVERS;

  ControlApprovals(MemoryNode node) {
    this.node = node;
  }

  List<RowResult> submit(List<Transfer> rows) {
    Body body = node.body(rows, Sender.PROGRAM);
    ByteBuffer request = ByteBuffer.wrap(body.records());
    if (waiting.isEmpty() || !waiting.containsKey(request)) {
      List<RowResult> results = node.submit(body, Grants.NONE);
      boolean lacksGrant = results.stream().anyMatch(row -> row.result().equals(Ops.NO_POLICY));
      if (!lacksGrant || policy != Policy.APPROVERS || !isOneChain(rows)) {
        return results;
      }
      waiting.put(request, rows);
    }
    return Collections.nCopies(rows.size(), RowResult.of(RowResult.WAITING));
  }

  private static boolean isOneChain(List<Transfer> rows) {
    return rows.size() <= CHAIN_ROWS_MAX
        && rows.subList(0, rows.size() - 1).stream().allMatch(Transfer::isLinked);
  }

  /** Returns the result of each request's first row. */
  List<String> approveAll() {
    List<List<Transfer>> requests = List.copyOf(waiting.values());
    waiting.clear();
    return requests.stream()
        .map(rows -> node.submit(node.body(rows, Sender.PROGRAM), node.grants(Ops.CONTROL)))
        .map(results -> results.get(0).result())
        .toList();
  }

  void expireAll() {
    waiting.clear();
  }

  /** Programs read only the legs of chains, not single transfers that wait. */
  List<WaitingRow> rows() {
    return waiting.values().stream()
        .filter(request -> request.size() > 1)
        .flatMap(List::stream)
        .map(ControlApprovals::shown)
        .toList();
  }

  /** A post or void waits as it was sent: without accounts, and a void without an amount. */
  private static WaitingRow shown(Transfer row) {
    String credit = row.creditAccount() == null ? Id.ZERO.toHex() : row.creditAccount();
    return new WaitingRow(row.code(), credit, Math.max(0, row.amount()), row.note());
  }

  /** Waiting requests are stored with the policy, so they end. */
  void setPolicy(Policy next) {
    policy = next;
    waiting.clear();
  }

  boolean isPolicyLost() {
    return policy == Policy.LOST;
  }
}
