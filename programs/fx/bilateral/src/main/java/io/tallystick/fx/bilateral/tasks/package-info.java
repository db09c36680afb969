/** The tasks of a bank's own desk, the reasons why payables wait, and the cash that it needs. */
package io.tallystick.fx.bilateral.tasks;
