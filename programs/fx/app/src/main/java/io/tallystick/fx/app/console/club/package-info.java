/** The pages of a club. */
package io.tallystick.fx.app.console.club;
