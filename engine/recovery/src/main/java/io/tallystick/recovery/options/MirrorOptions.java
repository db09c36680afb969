package io.tallystick.recovery.options;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Options of {@code archive mirror}.
 *
 * @param data new, empty, or a mirror
 * @param archive an absolute folder or an address in S3; empty for that of the settings
 * @param config an operator's HOCON file over the defaults
 */
public record MirrorOptions(Path data, Optional<String> archive, Optional<Path> config) {}
