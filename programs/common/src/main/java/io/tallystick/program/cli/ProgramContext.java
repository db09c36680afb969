package io.tallystick.program.cli;

import io.tallystick.program.ledger.Ledger;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Function;

/**
 * Resources of commands.
 *
 * @param out results
 * @param err progress and failures
 * @param connect opens the ledger that the connection options name
 * @param environment variables of the process
 */
public record ProgramContext(
    PrintWriter out,
    PrintWriter err,
    Function<ConnectionOptions, Ledger> connect,
    InstantSource clock,
    Map<String, String> environment) {}
