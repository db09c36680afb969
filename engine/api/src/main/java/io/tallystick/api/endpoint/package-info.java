/**
 * The endpoints, one class per family of paths.
 *
 * <p>Uses {@code api.http}, {@code api.decode} and {@code api.encode}, {@code settlement} and
 * {@code account}. Endpoints never block. Data that a caller may not see appears not to exist.
 */
package io.tallystick.api.endpoint;
