package io.tallystick.simulation.error;

import static io.tallystick.base.ErrorKind.INTERNAL;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of simulated nodes. */
public enum SimulationError implements ErrorCode {
  SIMULATION_FAILED(INTERNAL, "The simulator itself stopped with an unexpected error.");

  private final ErrorKind kind;
  private final String meaning;

  SimulationError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
