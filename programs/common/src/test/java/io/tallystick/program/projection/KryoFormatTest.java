package io.tallystick.program.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Settled;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KryoFormatTest {
  private static final String PREFIX = KryoFormatTest.class.getName() + '$';

  private enum Side {
    BUY,
    SELL
  }

  private sealed interface Cause {}

  private record Late(Optional<Instant> deadline, Side side) implements Cause {}

  private record Refused(String reason) implements Cause {}

  private record Values(
      List<List<Cause>> causes,
      Map<String, Deque<Long>> amounts,
      Set<String> names,
      OptionalLong limit,
      LocalDate day,
      YearMonth expiry) {}

  private static final class Account {
    static final int UNWRITTEN = 1;

    final List<Account> linked = new ArrayList<>();
    final long[] balances = {Long.MIN_VALUE, 0, Long.MAX_VALUE};
    transient int reads = UNWRITTEN;
  }

  private record Texts(List<String> all) {}

  private record AnyValue(Object value) {}

  private record Lambda(Supplier<String> value) {}

  private record Wildcard(List<?> values) {}

  private static <S> byte[] bytes(SnapshotFormat<S> format, S state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    format.write(state, out);
    return out.toByteArray();
  }

  private static <S> S readBack(Class<S> type, S state) throws IOException {
    SnapshotFormat<S> format = KryoFormat.of(type);
    return format.read(new ByteArrayInputStream(bytes(format, state)), null);
  }

  @Test
  void valuesKeepTheirContentAndOrder() throws IOException {
    Cause late = new Late(Optional.of(Instant.ofEpochSecond(-1, 7)), Side.SELL);
    Cause refused = new Refused("Zoë \uD83D\uDCB6 \0".repeat(20_000));
    Map<String, Deque<Long>> amounts = new LinkedHashMap<>();
    amounts.put("USD", new ArrayDeque<>(List.of(Long.MAX_VALUE, -1L)));
    amounts.put("EUR", new ArrayDeque<>());
    Values values =
        new Values(
            List.of(List.of(), List.of(late), Stream.of(refused, late, late).toList()),
            amounts,
            new TreeSet<>(Set.of("", "b", "aa")),
            OptionalLong.empty(),
            LocalDate.MIN,
            YearMonth.of(2031, 2));

    Values read = readBack(Values.class, values);

    assertThat(read)
        .usingRecursiveComparison()
        .withStrictTypeChecking()
        .ignoringFields("causes")
        .isEqualTo(values);
    assertThat(read.causes()).isEqualTo(values.causes());
    assertThat(read.amounts().keySet()).containsExactly("USD", "EUR");
  }

  @Test
  void objectsThatMayChangeKeepTheirIdentity() throws IOException {
    Account first = new Account();
    Account second = new Account();
    first.linked.addAll(List.of(second, second, first));

    Account read = readBack(Account.class, first);

    assertThat(read.linked.get(0)).isSameAs(read.linked.get(1)).isNotSameAs(read);
    assertThat(read.linked.get(2)).isSameAs(read);
    assertThat(read.balances).isEqualTo(first.balances);
    assertThat(read.reads).isZero();
  }

  @Test
  void equalRecordsAreSharedAcrossParts() throws IOException {
    SnapshotFormat<List<Refused>> format =
        KryoFormat.<List<Refused>, Refused>ofParts(Refused.class, List::stream, List::add)
            .sharing(Refused.class);
    List<Refused> all = List.of(new Refused("a"), new Refused("b"), new Refused("a"));

    List<Refused> read =
        format.read(new ByteArrayInputStream(bytes(format, all)), new ArrayList<>());

    assertThat(read).isEqualTo(all);
    assertThat(read.get(2)).isSameAs(read.get(0));
  }

  @Test
  void threadsMayShareAFormat() throws IOException {
    SnapshotFormat<Texts> format = KryoFormat.of(Texts.class);
    Texts texts = new Texts(IntStream.range(0, 20_000).mapToObj(Integer::toString).toList());
    byte[] expected = bytes(format, texts);
    List<FutureTask<byte[]>> writes =
        Stream.generate(() -> new FutureTask<>(() -> bytes(format, texts))).limit(4).toList();

    writes.forEach(write -> new Thread(write).start());

    assertThat(writes).allSatisfy(write -> assertThat(write.get()).isEqualTo(expected));
  }

  @Test
  void theShapeNamesEveryWrittenFieldAndConstant() {
    String cause = new Shape(Cause.class, List.of(Optional.class, Instant.class)).description();
    String account = new Shape(Account.class, List.of(long[].class)).description();

    assertThat(cause.replace(PREFIX, "").lines())
        .containsExactly(
            "Cause",
            "[class java.util.Optional, class java.time.Instant]",
            "Late record [java.util.Optional<java.time.Instant> deadline, Side side]",
            "Refused record [java.lang.String reason]",
            "Side enum [BUY, SELL]");
    assertThat(account.replace(PREFIX, ""))
        .endsWith("Account class [long[] balances, java.util.List<Account> linked]");
    assertThat(new Shape(Settled.class, List.of()).classes()).contains(Phase.Type.class);
  }

  @Test
  void theVersionFollowsFromTheShapeAndTheSharedRecords() {
    String version = KryoFormat.of(Late.class).version();

    assertThat(KryoFormat.of(Late.class).version()).isEqualTo(version);
    assertThat(KryoFormat.of(Refused.class).version()).isNotEqualTo(version);
    assertThat(KryoFormat.of(Late.class).sharing(Late.class).version()).isNotEqualTo(version);
  }

  @ParameterizedTest
  @ValueSource(classes = {AnyValue.class, Lambda.class, Wildcard.class})
  void aFieldThatMayHoldAnyClassIsRefusedAtOnce(Class<?> type) {
    assertThatThrownBy(() -> KryoFormat.of(type)).hasMessageContaining("a snapshot");
  }

  @Test
  void anUnregisteredCollectionIsNotWritten() {
    Texts texts = new Texts(new LinkedList<>(List.of("a")));

    assertThatThrownBy(() -> bytes(KryoFormat.of(Texts.class), texts))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("not registered: java.util.LinkedList");
  }

  @Test
  void bytesThatEndEarlyOrLateAreNotRead() throws IOException {
    SnapshotFormat<Texts> format = KryoFormat.of(Texts.class);
    byte[] whole = bytes(format, new Texts(List.of("one", "two")));

    for (int length = 0; length <= whole.length + 1; length++) {
      if (length != whole.length) {
        ByteArrayInputStream in = new ByteArrayInputStream(Arrays.copyOf(whole, length));
        assertThatThrownBy(() -> format.read(in, null))
            .as("%d bytes", length)
            .isInstanceOf(IOException.class);
      }
    }
  }
}
