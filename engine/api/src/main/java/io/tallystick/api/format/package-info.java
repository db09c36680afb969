/**
 * JSON, times and ISO 4217 currencies in requests and responses.
 *
 * <p>Uses {@code base} and Jackson. Length and depth of incoming JSON are limited.
 */
package io.tallystick.api.format;
