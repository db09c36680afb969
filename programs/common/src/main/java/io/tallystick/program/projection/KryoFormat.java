package io.tallystick.program.projection;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objenesis.strategy.StdInstantiatorStrategy;

/**
 * A snapshot as a sequence of objects of one class, written by Kryo. Only the classes of that
 * class's {@link Shape} are registered, and the version is their digest, so a changed field makes
 * older snapshots unreadable instead of wrong.
 *
 * <p>A record is read through its constructor. Any other object is read without one, so its
 * transient fields are null. Thread-safe: Kryo is not, so each call creates its own instance.
 *
 * @param <S> the state
 * @param <P> its parts
 */
public final class KryoFormat<S, P> implements SnapshotFormat<S> {
  /** Change it with Kryo's major version, and with the settings in {@link #newKryo}. */
  private static final String ENCODING = "kryo-5.1";

  private static final int BUFFER_BYTES = 1 << 16;

  /** Kryo has serializers for these, and for strings and numbers, that open no JDK module. */
  private static final List<Class<?>> JDK_VALUES =
      List.of(
          int[].class,
          long[].class,
          Optional.class,
          OptionalLong.class,
          Instant.class,
          LocalDate.class,
          YearMonth.class,
          List.of().getClass(),
          List.of(1).getClass());

  private final Class<P> partType;
  private final Function<S, Stream<P>> parts;
  private final BiFunction<S, P, S> withPart;
  private final Set<Class<?>> sharedRecords;
  private final Shape shape;

  private KryoFormat(
      Class<P> partType,
      Function<S, Stream<P>> parts,
      BiFunction<S, P, S> withPart,
      Set<Class<?>> sharedRecords) {
    this.partType = partType;
    this.parts = parts;
    this.withPart = withPart;
    this.sharedRecords = sharedRecords;
    this.shape = new Shape(partType, JDK_VALUES);
  }

  /** For a state whose fields all follow from its transfers. It is written as one object. */
  public static <S> KryoFormat<S, S> of(Class<S> type) {
    return new KryoFormat<>(type, Stream::of, (empty, saved) -> saved, Set.of());
  }

  /**
   * For a state that also has settings or indexes.
   *
   * @param add adds a part to a state that was empty at first, in the order of writing
   */
  public static <S, P> KryoFormat<S, P> ofParts(
      Class<P> type, Function<S, Stream<P>> parts, BiConsumer<S, P> add) {
    BiFunction<S, P, S> withPart =
        (state, part) -> {
          add.accept(state, part);
          return state;
        };
    return new KryoFormat<>(type, parts, withPart, Set.of());
  }

  /** For a state that keeps the transfers from which it follows. They are applied again. */
  public static <S extends Projection.State> KryoFormat<S, Settled> ofTransfers(
      Function<S, Stream<Settled>> oldestFirst) {
    return ofParts(Settled.class, oldestFirst, S::apply);
  }

  /** Returns a format in which equal records of these classes are written and read only once. */
  public KryoFormat<S, P> sharing(Class<?>... records) {
    return new KryoFormat<>(partType, parts, withPart, Set.of(records));
  }

  @Override
  public String version() {
    List<String> shared = sharedRecords.stream().map(Class::getName).sorted().toList();
    byte[] layout = (shape.description() + shared).getBytes(StandardCharsets.UTF_8);
    return ENCODING + '/' + KeyedIds.hex(KeyedIds.ofDigest(KeyedIds.sha256().digest(layout)));
  }

  @Override
  public void write(S state, OutputStream out) throws IOException {
    Kryo kryo = newKryo();
    try (Output output = new Output(out, BUFFER_BYTES)) {
      parts.apply(state).forEachOrdered(part -> kryo.writeClassAndObject(output, part));
      kryo.writeClassAndObject(output, null);
    } catch (KryoException | IllegalArgumentException notWritten) {
      throw new IOException(notWritten.getMessage(), notWritten);
    }
  }

  @Override
  public S read(InputStream in, S empty) throws IOException {
    Kryo kryo = newKryo();
    try (Input input = new Input(in, BUFFER_BYTES)) {
      S state = empty;
      Object part = kryo.readClassAndObject(input);
      while (part != null) {
        state = withPart.apply(state, partType.cast(part));
        part = kryo.readClassAndObject(input);
      }
      if (!input.end()) {
        throw new IOException("bytes follow the last part of a snapshot");
      }
      return state;
    } catch (RuntimeException unreadable) {
      throw new IOException(unreadable);
    }
  }

  private Kryo newKryo() {
    Kryo kryo = new Kryo(new SharedObjects(shape, sharedRecords));
    kryo.setRegistrationRequired(true);
    // A part may refer to the objects of earlier parts.
    kryo.setAutoReset(false);
    // Otherwise the bytes of a collection depend on whether a record or a class holds it.
    kryo.setOptimizedGenerics(false);
    kryo.setInstantiatorStrategy(new StdInstantiatorStrategy());
    // That strategy skips constructors, which collections require.
    kryo.register(ArrayList.class).setInstantiator(ArrayList::new);
    kryo.register(ArrayDeque.class).setInstantiator(ArrayDeque::new);
    kryo.register(HashMap.class).setInstantiator(HashMap::new);
    kryo.register(LinkedHashMap.class).setInstantiator(LinkedHashMap::new);
    kryo.register(LinkedHashSet.class).setInstantiator(LinkedHashSet::new);
    kryo.register(TreeMap.class);
    kryo.register(TreeSet.class);
    JDK_VALUES.forEach(kryo::register);
    shape.classes().forEach(kryo::register);
    return kryo;
  }
}
