/** Verifies a server's history from outside (docs/build/receipts.md). */
package io.tallystick.cli.monitor;
