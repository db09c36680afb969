/** Payments to members by orders to settlement banks, and processing of the banks' files. */
package io.tallystick.nostro.desk;
