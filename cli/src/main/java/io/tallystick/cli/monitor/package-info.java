/** Verifies a server's history from outside (docs/build/public-log.md). */
package io.tallystick.cli.monitor;
