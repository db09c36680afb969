package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Writes and checks the messages in the lines of a {@link RoutingScript}. */
final class ScriptedMembers {
  private final List<String> names = new ArrayList<>();
  private final Map<String, String> networkIds = new HashMap<>();
  private final List<ReceivedMessage> responses = new ArrayList<>();
  private final List<ReceivedMessage> forwarded = new ArrayList<>();
  private int expected;

  /** Copies frames as they are written, since the acceptor then erases those to issuers. */
  final class Wire extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object frame, ChannelPromise promise) {
      ReceivedMessage message =
          new ReceivedMessage(
              ByteBufUtil.getBytes(((ByteBuf) frame).skipBytes(MessageDraft.LENGTH_BYTES)));
      (message.type() / 10 % 2 == 0 ? forwarded : responses).add(message);
      promise.trySuccess();
    }
  }

  private int stan(String name) {
    if (!names.contains(name)) {
      names.add(name);
    }
    return names.indexOf(name) + 1;
  }

  private static Map<String, String> options(List<String> words) {
    Map<String, String> options = new LinkedHashMap<>();
    words.stream()
        .map(word -> word.split("=", -1))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> options.put(pair[0], pair[1]));
    return options;
  }

  private static void set(MessageDraft message, int element, String text) {
    switch (element) {
      case 4, 11 -> message.set(element, Long.parseLong(text));
      case 95 -> message.set(element, "%012d%030d".formatted(Long.parseLong(text), 0));
      default -> message.set(element, text);
    }
  }

  private static void check(ReceivedMessage message, String element, String value) {
    int number = Integer.parseInt(element);
    String actual =
        message.has(number) && (number == 4 || number == 95)
            ? Long.toString(message.number(number, 0, 12))
            : new String(message.bytes(number), StandardCharsets.ISO_8859_1).strip();
    assertThat(actual).as("DE" + element).isEqualTo(value);
  }

  MessageDraft request(List<String> words) {
    MessageDraft message = new MessageDraft(Integer.parseInt(words.get(1)));
    Switch.purchase(stan(words.get(0)), Long.parseLong(words.get(2)))
        .forEach(
            (element, text) -> {
              if (!words.contains("-" + element)) {
                set(message, element, text);
              }
            });
    if (words.get(1).startsWith("012") && !words.contains("-38")) {
      message.set(38, "STANDI");
    }
    if (words.get(1).startsWith("04")) {
      message.set(90, "0100" + "0".repeat(38));
    }
    options(words)
        .forEach(
            (option, value) -> {
              switch (option) {
                case "id" -> message.set(63, networkIds.getOrDefault(value, "999999999999999"));
                case "of" ->
                    message
                        .set(37, "RRN" + stan(value))
                        .set(90, "0100%06d1221180000%022d".formatted(stan(value), 0));
                default -> set(message, Integer.parseInt(option), value);
              }
            });
    return message;
  }

  void expectResponse(List<String> words) {
    ReceivedMessage response =
        responses.stream()
            .filter(one -> one.number(11) == stan(words.get(0)))
            .findFirst()
            .orElseThrow();
    responses.remove(response);
    check(response, "39", words.get(2));
    if (words.contains("-38") || words.contains("38=")) {
      assertThat(response.has(38)).as("has DE38").isEqualTo(words.contains("38="));
    }
    options(words).forEach((element, value) -> check(response, element, value));
    if (response.has(63)) {
      networkIds.put(words.get(0), response.text(63));
    }
  }

  private ReceivedMessage forwarded(String number) {
    return forwarded.get(Integer.parseInt(number) - 1);
  }

  void expectForwarded(List<String> words) {
    ReceivedMessage message = forwarded.get(expected++);
    assertThat(message.type()).isEqualTo(Integer.parseInt(words.get(1)));
    if (words.contains("newid")) {
      assertThat(message.text(63)).isNotEqualTo(forwarded("1").text(63));
    }
    options(words)
        .forEach(
            (option, value) -> {
              switch (option) {
                case "id" -> check(message, "63", forwarded(value).text(63));
                case "of" ->
                    assertThat(message.text(63) + message.text(90).substring(4, 10))
                        .isEqualTo(forwarded(value).text(63) + forwarded(value).text(11));
                default -> check(message, option, value);
              }
            });
  }

  void answer(List<String> words, BiConsumer<String, MessageDraft> toLinkOfMember) {
    ReceivedMessage request = forwarded(words.get(1));
    MessageDraft answer = new MessageDraft(request.type() / 10 * 10 + 10).set(39, words.get(2));
    if (!words.contains("-38")) {
      answer.set(38, "ISS" + words.get(1));
    }
    List.of(4, 11, 32, 37, 49, 63).forEach(element -> answer.set(element, request.text(element)));
    if (request.has(119)) {
      answer.set(119, request.text(119));
    }
    Map<String, String> options = options(words);
    String issuer = Objects.requireNonNullElse(options.remove("by"), "B");
    options.forEach((element, value) -> set(answer, Integer.parseInt(element), value));
    toLinkOfMember.accept(issuer, answer);
  }

  /** The number of the last message that an issuer has expected, from 1. */
  int lastForwarded() {
    return expected;
  }

  void expectNothing() {
    assertThat(
            Stream.concat(responses.stream(), forwarded.stream().skip(expected))
                .map(ReceivedMessage::type))
        .isEmpty();
  }
}
