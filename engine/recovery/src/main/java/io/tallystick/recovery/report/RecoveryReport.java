package io.tallystick.recovery.report;

import java.util.List;
import java.util.Optional;

/**
 * The plan of {@code recover}, carried out or not. The lists of strings are sentences.
 *
 * @param peers the other nodes of the list; empty if none was asked
 * @param kept present if an epoch begins
 * @param changes what the command does
 * @param settings lines of HOCON that the node uses from now on
 * @param steps what only a person can do afterwards
 * @param obstacles why the plan cannot be applied
 */
public record RecoveryReport(
    Action action,
    boolean isApplied,
    List<Examined> sources,
    List<Peer> peers,
    Optional<Kept> kept,
    List<String> warnings,
    List<String> changes,
    List<String> settings,
    List<String> steps,
    List<String> obstacles) {

  public enum Action {
    NONE,
    /** Nothing is lost: no epoch begins, and pay-outs continue. */
    REPAIR,
    NEW_EPOCH,
    DRILL
  }

  /**
   * Another node.
   *
   * @param state its answer, or the reason for its silence
   */
  public record Peer(int node, String address, boolean answers, String state) {}

  /**
   * One source.
   *
   * @param state such as {@code intact}, {@code damaged} or {@code unreachable}
   * @param epoch 0 if it names none
   * @param height of its last verified batch; 0 if there is none
   * @param timeNs of that batch, nanoseconds since 1970
   */
  public record Examined(
      String name,
      String place,
      String state,
      long epoch,
      long height,
      Optional<Long> timeNs,
      List<String> problems) {}

  /**
   * The history with which the new epoch begins.
   *
   * @param timeNs of its last batch, nanoseconds since 1970
   */
  public record Kept(long height, long timeNs, long epoch, List<Part> parts, Discarded discarded) {}

  /** The heights that one source supplies, inclusive. */
  public record Part(String source, long firstHeight, long lastHeight) {}
}
