/**
 * Folders into which members and banks drop files: whose turn it is, which files are complete, and
 * when a failed one is retried. The files' content is up to each program.
 */
package io.tallystick.program.inbox;
