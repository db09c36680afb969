/**
 * Files of members: taken from {@code in/MEMBER}, results and issuers' files written to {@code
 * out/MEMBER}.
 *
 * <p>Uses {@code clearing} and {@code file}. Invariants: a file in {@code out} is complete, since
 * it gets its name last; an input file is deleted only after its result exists, and is cleared
 * again after a crash in between.
 */
package io.tallystick.cards.app.mailbox;
