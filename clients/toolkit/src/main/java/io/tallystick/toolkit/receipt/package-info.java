/** Payment receipts that anyone can check offline (docs/build/public-log.md). */
package io.tallystick.toolkit.receipt;
