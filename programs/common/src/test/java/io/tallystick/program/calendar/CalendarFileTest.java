package io.tallystick.program.calendar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.time.LocalDate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Chars;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarFileTest {
  @Test
  void commentsAndEmptyLinesAreNoDates() {
    HolidayCalendar calendar =
        CalendarFile.parse("EUR", "# about\n\nyears 2026 2027\n2026-01-01 # New Year\n");
    assertThat(calendar.holidays()).containsExactly(LocalDate.of(2026, 1, 1));
    assertThat(calendar.isGood(LocalDate.of(2026, 1, 1))).isFalse();
    assertThat(calendar.isGood(LocalDate.of(2026, 1, 2))).isTrue();
    assertThat(calendar.isGood(LocalDate.of(2026, 1, 3))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2026-01-01",
        "years 2026 2027\n2026-02-30",
        "years 2026 2027\n2028-01-03",
        "years 2026 2027\n2026-01-02\n2026-01-01",
        "years 2026 2027\n2026-01-02\n2026-01-02"
      })
  void whatIsNoCalendarIsRefused(String text) {
    assertThatThrownBy(() -> CalendarFile.parse("EUR", text))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("calendar_malformed"));
  }

  @Property(tries = 2_000, seed = "31")
  void anyTextIsReadOrRefused(
      @ForAll @Chars({'-', ' ', '\n', '#'}) @CharRange(from = '0', to = '9') String text) {
    try {
      CalendarFile.parse("EUR", "years 2026 2035\n" + text);
    } catch (TallystickException refused) {
      assertThat(refused.code()).isEqualTo("calendar_malformed");
    }
  }
}
