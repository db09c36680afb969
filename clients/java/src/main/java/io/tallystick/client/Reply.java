package io.tallystick.client;

import java.net.http.HttpHeaders;

/** A complete HTTP response. */
@SuppressWarnings("ArrayRecordComponent")
public record Reply(int status, HttpHeaders headers, byte[] body) {}
