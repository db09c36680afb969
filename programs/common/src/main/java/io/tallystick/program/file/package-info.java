/**
 * Files for other parties: payment orders and statements (ISO 20022).
 *
 * <p>Uses {@code base} alone. A file gets its name only once it is complete.
 */
package io.tallystick.program.file;
