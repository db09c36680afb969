package io.tallystick.campaign.network;

/** A node's role when a fault begins. The seed decides which node has which. */
enum Role {
  LEADER,
  FOLLOWER,
  OTHER_FOLLOWER
}
