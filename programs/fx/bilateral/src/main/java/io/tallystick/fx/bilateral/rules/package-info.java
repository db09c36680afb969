/**
 * The decisions of a bank's own desk: what is fixed and when, which receipt settles what, and which
 * payable may be ordered. No side effects; time is an argument.
 */
package io.tallystick.fx.bilateral.rules;
