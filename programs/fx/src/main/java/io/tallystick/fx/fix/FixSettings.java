package io.tallystick.fx.fix;

import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.KeyManager;

/**
 * The desk's side of all sessions.
 *
 * @param address the local address on which the ports are opened
 * @param keys present the desk's certificate
 * @param folder holds the dictionary, and each session's sequence numbers and sent messages
 */
public record FixSettings(String compId, String address, List<KeyManager> keys, Path folder) {}
