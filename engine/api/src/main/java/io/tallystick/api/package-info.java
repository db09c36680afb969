/**
 * The HTTP server of a node. docs/build/http.md describes the interface.
 *
 * <p>Uses the subpackages, {@code settlement}, {@code pipeline} and {@code account}, but neither
 * {@code node} nor stores. Every error is a problem document (RFC 9457) with a stable code.
 */
package io.tallystick.api;
