package io.tallystick.recovery;

import io.tallystick.recovery.options.EpochConsent;
import io.tallystick.storage.folder.ReplicaFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether an epoch may begin. A new epoch ends the running one, and a silent node may be
 * running, so nothing may show signs of life and the operator must name each node whose transfers
 * may be lost. Pure.
 *
 * @param peers the other nodes of the list
 * @param isOfCluster whether a source was written by a cluster
 * @param voters those of the kept Raft log; a node that was added later may be in no list of peers
 * @param supplied the nodes whose folder, with a readable log, is a source
 * @param isMirror whether the data folder is a mirror, which is no node's folder
 * @param written the journals and archives that a running node writes
 */
record EpochGuard(
    EpochConsent consent,
    List<Peer> peers,
    boolean isOfCluster,
    List<Integer> voters,
    Set<Integer> supplied,
    boolean isMirror,
    List<String> written) {

  /** Asks the peers, and watches the sources for a few seconds. */
  static EpochGuard of(EpochConsent consent, Examination found, KeptHistory kept) {
    if (!consent.place().isAlone()) {
      // Otherwise the real folder of that node would count as read.
      found
          .sources()
          .own()
          .node()
          .ifPresent(own -> ReplicaFile.requireNode(found.data(), own, consent.place().node()));
    }
    long epoch = kept.line().head().epoch();
    Set<Integer> supplied =
        found.logs().all().stream()
            .filter(
                log ->
                    log.identity().id().equals(kept.sealed().groupId())
                        && log.identity().epoch() >= epoch)
            .flatMap(log -> log.source().node().stream())
            .collect(Collectors.toSet());
    List<String> written = found.sources().written();
    return new EpochGuard(
        consent,
        found.askPeers().peers(),
        found.sources().showCluster(epoch),
        kept.log()
            .filter(log -> log.source().isOfCluster())
            .map(SurvivingLog::voters)
            .orElse(List.of()),
        supplied,
        found.sources().promotesMirror(),
        written);
  }

  /** Why no epoch may begin; empty if one may. */
  List<String> obstacles() {
    List<String> obstacles = new ArrayList<>();
    for (String place : written) {
      obstacles.add(
          "A running node writes "
              + place
              + ". Stop that node; to rehearse a recovery beside it, use recover --drill.");
    }
    if (consent.place().isAlone()) {
      if (isOfCluster) {
        obstacles.add(
            "This history is a cluster's. Give --node and --peers, so that its other nodes are asked first.");
      }
      return obstacles;
    }
    for (Peer peer : peers) {
      if (peer.hasAnswered()) {
        obstacles.add(
            "Node %d is running. Stop it, and name its folder with recover --other-data: it may have later batches."
                .formatted(peer.node()));
      } else if (peer.isListening()) {
        obstacles.add(
            "Node %d may be running, since %s accepts connections. Stop the process there."
                .formatted(peer.node(), peer.address()));
      }
    }
    SortedSet<Integer> missing = missing();
    if (!consent.isGiven() || !consent.givenUp().containsAll(missing)) {
      obstacles.add(consentRequired(missing));
    }
    return obstacles;
  }

  /** The silent nodes of which no source shows what they have. */
  private SortedSet<Integer> missing() {
    SortedSet<Integer> missing = new TreeSet<>(voters);
    peers.forEach(peer -> missing.add(peer.node()));
    peers.stream().filter(Peer::hasAnswered).forEach(peer -> missing.remove(peer.node()));
    if (isMirror) {
      missing.add(consent.place().node());
    } else {
      missing.remove(consent.place().node());
    }
    missing.removeAll(supplied);
    return missing;
  }

  private static String consentRequired(SortedSet<Integer> missing) {
    if (missing.isEmpty()) {
      return "This ends the cluster's epoch, so it requires --new-epoch.";
    }
    String nodes = missing.stream().map(String::valueOf).collect(Collectors.joining(","));
    return ("The silent nodes [%s] may be running, or have acknowledged transfers that no source has."
            + " Bring them back, or name their folders with recover --other-data; a folder counts only with a readable log of the kept epoch. Only if they are lost for"
            + " good, accept that loss with --new-epoch --give-up %s.")
        .formatted(nodes, nodes);
  }
}
