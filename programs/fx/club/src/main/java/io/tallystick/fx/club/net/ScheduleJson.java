package io.tallystick.fx.club.net;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.options.JsonText;
import java.util.List;
import java.util.Optional;

/** The funding schedule as JSON. Amounts are minor units as text, positive to receive. */
public record ScheduleJson(List<Row> nets) {
  /**
   * @param headroom empty unless the position needs some
   */
  record Row(
      String member,
      String currency,
      String valueDate,
      String net,
      String due,
      Optional<String> headroom) {}

  public static JsonNode write(List<Due> dues) {
    return JsonText.tree(new ScheduleJson(dues.stream().map(ScheduleJson::row).toList()));
  }

  private static Row row(Due due) {
    return new Row(
        due.position().member(),
        due.position().currency(),
        due.position().valueDate().toString(),
        Long.toString(due.net()),
        Long.toString(due.amount()),
        Optional.of(due.headroom()).filter(amount -> amount > 0).map(Object::toString));
  }
}
