/** The ways in which trades reach a desk of either kind: FIX sessions, Swift messages and files. */
package io.tallystick.fx.formats;
