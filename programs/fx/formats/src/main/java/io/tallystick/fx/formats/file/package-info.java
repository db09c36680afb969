/** Files submitted by banks, and the results returned to them. */
package io.tallystick.fx.formats.file;
