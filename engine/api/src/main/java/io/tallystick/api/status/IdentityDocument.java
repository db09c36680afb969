package io.tallystick.api.status;

/**
 * The response to {@code GET /v1/identity}: which history a node serves.
 *
 * @param drill whether the node runs on the folder of {@code recover --drill}
 */
public record IdentityDocument(String clusterId, String group, long epoch, boolean drill) {}
