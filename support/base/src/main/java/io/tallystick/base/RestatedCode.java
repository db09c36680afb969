package io.tallystick.base;

/** The result of {@link ErrorCode#as}. */
record RestatedCode(String name, ErrorKind kind, String meaning) implements ErrorCode {}
