/**
 * Writes the licence notices and the bill of materials of an archive, from the jars that it
 * contains, links its repeated jars, and writes the Python wheel. Part of the build only.
 */
package io.tallystick.notices;
