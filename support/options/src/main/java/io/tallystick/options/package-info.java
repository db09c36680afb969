/**
 * Command-line options shared by the engine and the programs that use it.
 *
 * <p>Uses the Java client, the TLS files of {@code config}, and picocli, but no server.
 */
package io.tallystick.options;
