/** Demonstrations of programs, on a server that they start themselves. */
package io.tallystick.program.demo;
