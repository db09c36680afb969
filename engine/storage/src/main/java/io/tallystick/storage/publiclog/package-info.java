/**
 * Publishes the log: signs a checkpoint when there are new records, collects the witnesses'
 * signatures, and serves both (docs/build/public-log.md).
 */
package io.tallystick.storage.publiclog;
