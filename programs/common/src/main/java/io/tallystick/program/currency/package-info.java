/** Facts about currencies that all programs need. Uses nothing else of the project. */
package io.tallystick.program.currency;
