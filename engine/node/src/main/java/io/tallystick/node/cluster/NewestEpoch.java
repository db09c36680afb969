package io.tallystick.node.cluster;

import io.tallystick.storage.folder.GroupIdentity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Those of the responding nodes that are in the newest epoch that any of them has. Pure. */
final class NewestEpoch {
  private final List<MemberMessage.IAm> nodes;

  NewestEpoch(List<MemberMessage.IAm> answers) {
    long newest = answers.stream().mapToLong(NewestEpoch::epoch).max().orElse(0);
    this.nodes = answers.stream().filter(node -> newest > 0 && epoch(node) == newest).toList();
  }

  private static long epoch(MemberMessage.IAm node) {
    return node.identity().map(GroupIdentity::epoch).orElse(0L);
  }

  private static GroupIdentity identity(MemberMessage.IAm node) {
    return node.identity().orElseThrow();
  }

  /** With the recovery's id, if any node knows it; empty if no node has a history. */
  Optional<Founding> founding() {
    return nodes.stream()
        .max(Comparator.comparing(node -> identity(node).recovery().isPresent()))
        .flatMap(MemberMessage.IAm::founding);
  }

  /** Whether they come from more than one recovery. */
  boolean hasConflict() {
    return nodes.stream()
        .anyMatch(node -> identity(node).conflictsWith(founding().orElseThrow().identity()));
  }

  boolean hasLeader() {
    return nodes.stream()
        .anyMatch(
            node ->
                node.leads()
                    || node.view().filter(MemberMessage.GroupView::knowsLeader).isPresent());
  }

  /**
   * Whether a majority of the voters runs with one history, and therefore has every acknowledged
   * transfer.
   *
   * @param listed number of nodes in the list of peers; it counts unless a leader reports the
   *     voters
   */
  boolean isMajority(int listed) {
    int voters =
        nodes.stream()
            .filter(MemberMessage.IAm::leads)
            .flatMap(node -> node.view().stream())
            .mapToInt(MemberMessage.GroupView::voters)
            .max()
            .orElse(listed);
    return !hasConflict()
        && nodes.stream().map(node -> identity(node).id()).distinct().count() == 1
        && nodes.stream().filter(node -> node.logFirstIndex() > 0).count() > voters / 2;
  }

  @Override
  public String toString() {
    return nodes.stream()
        .map(node -> "node " + node.from() + " is in " + identity(node).epochName())
        .collect(Collectors.joining(", "));
  }
}
