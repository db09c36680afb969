/** Payment receipts that anyone can check offline (docs/build/receipts.md). */
package io.tallystick.toolkit.receipt;
