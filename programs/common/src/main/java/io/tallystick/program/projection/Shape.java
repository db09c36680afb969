package io.tallystick.program.projection;

import io.tallystick.base.Checks;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The classes of this project that an object can contain, according to the declared types of its
 * fields. Each must be an enum, a record, a final class or a sealed interface, so that the set is
 * closed. Names are sorted, since the JDK lists fields in no specified order.
 */
final class Shape {
  private static final Set<Class<?>> BUILT_IN =
      Set.of(String.class, Boolean.class, Integer.class, Long.class);

  private final Class<?> root;
  private final List<Class<?>> jdkValues;

  /** The fields or constants of each class. */
  private final SortedMap<Class<?>, String> members =
      new TreeMap<>(Comparator.comparing(Class::getName));

  /**
   * @param jdkValues the JDK's classes that a field may have, besides primitives, strings, numbers
   *     and the interfaces of collections
   */
  Shape(Class<?> root, List<Class<?>> jdkValues) {
    this.root = root;
    this.jdkValues = jdkValues;
    add(root);
  }

  private void add(Type declared) {
    if (declared instanceof ParameterizedType generic) {
      add(generic.getRawType());
      Arrays.stream(generic.getActualTypeArguments()).forEach(this::add);
      return;
    }
    Checks.that(declared instanceof Class, "a snapshot has no wildcards or type variables");
    Class<?> type = (Class<?>) declared;
    if (isOfJdk(type) || members.containsKey(type)) {
      return;
    }
    if (type.isEnum()) {
      // Kryo writes a constant as its position.
      Stream<String> names = Stream.of(type.getEnumConstants()).map(one -> ((Enum<?>) one).name());
      members.put(type, "enum " + names.toList());
    } else if (type.isInterface() && type.isSealed()) {
      Arrays.stream(type.getPermittedSubclasses()).forEach(this::add);
    } else {
      addFields(type);
    }
  }

  private boolean isOfJdk(Class<?> type) {
    boolean isCollection =
        Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    return type.isPrimitive()
        || BUILT_IN.contains(type)
        || jdkValues.contains(type)
        || (isCollection && type.isInterface());
  }

  private void addFields(Class<?> type) {
    Checks.that(
        type.getName().startsWith("io.tallystick.")
            && Modifier.isFinal(type.getModifiers())
            && (type.isRecord() || type.getSuperclass() == Object.class),
        "a snapshot cannot contain " + type.getName());
    List<Field> fields =
        Arrays.stream(type.getDeclaredFields())
            .filter(Shape::isWritten)
            .sorted(Comparator.comparing(Field::getName))
            .toList();
    Stream<String> declarations =
        fields.stream().map(field -> field.getGenericType().getTypeName() + ' ' + field.getName());
    members.put(type, (type.isRecord() ? "record " : "class ") + declarations.toList());
    fields.forEach(field -> add(field.getGenericType()));
  }

  private static boolean isWritten(Field field) {
    return !Modifier.isStatic(field.getModifiers())
        && !Modifier.isTransient(field.getModifiers())
        && !field.isSynthetic();
  }

  /** In the order of their names. */
  List<Class<?>> classes() {
    return List.copyOf(members.keySet());
  }

  /** Differs between two shapes if a class, a field, a field's type or an enum's constant does. */
  String description() {
    String own =
        members.entrySet().stream()
            .map(type -> type.getKey().getName() + ' ' + type.getValue())
            .collect(Collectors.joining("\n"));
    return root.getName() + '\n' + jdkValues + '\n' + own;
  }
}
