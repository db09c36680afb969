/** Reads banks' messages from CSV, spreadsheets and JSON. */
package io.tallystick.fx.formats.source;
