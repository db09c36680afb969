package io.tallystick.account;

/** Messages between nodes about accounts. */
public interface AccountMessage {}
