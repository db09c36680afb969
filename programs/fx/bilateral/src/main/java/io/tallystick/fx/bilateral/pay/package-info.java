/** Connects a bank's own desk to its settlement banks: orders out, statements in. */
package io.tallystick.fx.bilateral.pay;
