/** Groups of nodes for a run, their folders, and what Linux reports about their processes. */
package io.tallystick.load.process;
