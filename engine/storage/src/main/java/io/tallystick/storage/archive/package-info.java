/**
 * A running node's archive: the threads that write packs, copy them to S3, capture policies and
 * delete old segments. The formats and decisions are in {@code persistence.archive}.
 */
package io.tallystick.storage.archive;
