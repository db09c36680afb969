package io.tallystick.fx.club.event.defaults;

import io.tallystick.base.Checks;

/**
 * A member's part of all the losses that a defaulter has caused in one currency.
 *
 * @param share minor units allocated to the member
 * @param recovered minor units returned to it since
 * @param writtenOff minor units that it can no longer recover
 */
public record Claim(
    String defaulter, String currency, String member, long share, long recovered, long writtenOff) {
  public Claim {
    Checks.inRange(recovered, 0, share, "recovered part of a loss share");
    Checks.inRange(writtenOff, 0, share - recovered, "written-off part of a loss share");
  }

  public long outstanding() {
    return share - recovered - writtenOff;
  }

  public Claim plus(long moreShare, long moreRecovered) {
    return new Claim(
        defaulter, currency, member, share + moreShare, recovered + moreRecovered, writtenOff);
  }

  public Claim writeOff() {
    return new Claim(defaulter, currency, member, share, recovered, share - recovered);
  }
}
