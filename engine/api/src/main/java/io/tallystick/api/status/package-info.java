/**
 * The documents in which a node describes itself, shared by the server and the commands.
 *
 * <p>A record's components are the document's fields, in the same order: {@code sealedHeight} is
 * {@code sealed_height}. An empty {@link java.util.Optional} is a missing field, and all other
 * fields are required. Commands also read the nodes of other releases, so a new field must be an
 * {@code Optional}, and unknown fields are ignored.
 */
package io.tallystick.api.status;
