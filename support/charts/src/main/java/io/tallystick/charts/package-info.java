/**
 * Charts as SVG, and self-contained HTML pages for reports.
 *
 * <p>Uses only {@code base}, so that every report can use it. Pages contain no scripts, and users'
 * text is always escaped.
 */
package io.tallystick.charts;
