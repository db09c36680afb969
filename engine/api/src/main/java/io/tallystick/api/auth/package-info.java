/**
 * Authentication of requests by signature or client certificate, or without either in development
 * mode.
 *
 * <p>Uses {@code participant} and {@code api.http}. Separate threads verify signatures, and the
 * number of waiting ones is limited.
 */
package io.tallystick.api.auth;
