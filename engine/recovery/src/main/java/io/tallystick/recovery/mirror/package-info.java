/**
 * A mirror: a data folder at a second site that {@link io.tallystick.recovery.mirror.Mirror} keeps
 * current from an archive. {@code recover} promotes it without reading its old batches again.
 */
package io.tallystick.recovery.mirror;
