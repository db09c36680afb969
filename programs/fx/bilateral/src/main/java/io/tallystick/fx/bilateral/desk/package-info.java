/** The desk, the steps that it takes by itself, and those of two people. */
package io.tallystick.fx.bilateral.desk;
