package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;

final class UnreadAnswersTest {
  private static final int LONG = UnreadAnswers.SHORT_BYTES_MAX + 1;

  private final UnreadAnswers answers = new UnreadAnswers(LONG);

  private static HttpResponse answer(int bytes) {
    return Answers.response(200, ContentTypes.APPLICATION_JSON, new byte[bytes]);
  }

  @Test
  void whatWasSubmittedIsNotSaidToHaveBeenRefused() {
    HttpResponse first = answer(LONG);
    assertThat(answers.take(first, false)).isNull();
    assertThat(answers.take(answer(LONG), true).status()).isEqualTo(503);
    assertThat(answers.take(answer(LONG), false).status()).isEqualTo(504);
    assertThat(answers.take(answer(LONG - 1), false)).isNull();
    answers.sent(first);
    assertThat(answers.take(answer(LONG), false)).isNull();
  }
}
