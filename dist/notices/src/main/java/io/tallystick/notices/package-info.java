/**
 * Writes the licence notices and the bill of materials of an archive, from the jars that it
 * contains, and links its repeated jars. Part of the build only.
 */
package io.tallystick.notices;
