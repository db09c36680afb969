/** The time of batches: each node's own clock, and what a majority of voters agrees on. */
package io.tallystick.pipeline.clock;
