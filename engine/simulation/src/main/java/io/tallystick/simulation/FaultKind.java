package io.tallystick.simulation;

/** Faults that a run can inject; each run draws its kinds and their frequency. */
public enum FaultKind {
  MESSAGE_LOSS,
  MESSAGE_REPEAT,
  MESSAGE_DELAY,
  PARTITION,
  ONE_SIDED_PARTITION,
  ISOLATED_NODE,
  CRASH,
  CRASH_OF_ALL,
  POWER_LOSS_IN_THE_MIDDLE,
  FAILED_FSYNC,
  BIT_FLIP,
  SLOW_DISK,
  SLOW_THREADS,
  PAUSE,
  CLOCK_JUMP,
  CLIENT_LOSS,
  NODE_ADDED,
  NODE_REMOVED,
  FOLDER_LOST,
  LEAD_TRANSFERRED,
  SILENT_DIRECT_LINK
}
