package io.tallystick.base.compatibility;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Describes classes as their users' source code and binaries see them, together with all of
 * Tallystick's types that their signatures expose.
 */
public final class JavaSurface {
  private static final String OWN = "io.tallystick.";
  private static final Pattern OWN_TYPE = Pattern.compile("io\\.tallystick\\.[\\w.$]*\\w");
  private static final Pattern COMMON_PACKAGE = Pattern.compile("java\\.(lang|util)\\.(?=[A-Z])");
  private static final List<String> OF_OBJECT = List.of("equals", "hashCode", "toString");

  private final Surface surface;
  private final Class<?> type;
  private final String element;

  private JavaSurface(Surface surface, Class<?> type) {
    this.surface = surface;
    this.type = type;
    this.element = type.getName();
  }

  public static Surface of(Collection<Class<?>> types) {
    Surface surface = new Surface();
    types.forEach(type -> new JavaSurface(surface, type).describe());
    return surface;
  }

  private void describe() {
    if (surface.has(element) || !isAccessible(type)) {
      return;
    }
    surface.add(element, "is " + kind() + shortened(variables(type.getTypeParameters())));
    Stream.of(type.getDeclaredConstructors()).filter(this::isVisible).forEach(this::add);
    inherit(type);
    if (isExtensible()) {
      surface.add(element, "can be extended");
      abstractMethods()
          .forEach(one -> surface.require(element, "an implementation of " + shortened(call(one))));
    }
  }

  /** Inherited members count as the type's own, so a member may move to a supertype. */
  private void inherit(Class<?> from) {
    if (from.getName().startsWith(OWN)) {
      Stream.of(from.getDeclaredFields()).filter(this::isVisible).forEach(this::add);
      Stream.of(from.getDeclaredMethods())
          .filter(method -> isVisible(method) && !OF_OBJECT.contains(method.getName()))
          .filter(
              method -> from.equals(type) || !from.isInterface() || !is(method, Modifier.STATIC))
          .forEach(this::add);
      Stream.concat(
              Stream.ofNullable(from.getGenericSuperclass()),
              Stream.of(from.getGenericInterfaces()))
          .map(Type::getTypeName)
          .filter(name -> !name.matches("java\\.lang\\.(Object|Record|Enum<.*)"))
          .filter(name -> isAccessible(load(name.replaceFirst("<.*", ""))))
          .forEach(name -> offer("extends " + name));
    }
    Stream.concat(Stream.ofNullable(from.getSuperclass()), Stream.of(from.getInterfaces()))
        .forEach(this::inherit);
  }

  private void add(Field field) {
    offer(field.getName() + ": " + modifiers(field) + field.getGenericType().getTypeName());
    if (!is(field, Modifier.FINAL)) {
      offer(field.getName() + " can be assigned");
    }
  }

  private void add(Executable member) {
    String result =
        member instanceof Method method ? method.getGenericReturnType().getTypeName() : "";
    // Callers must catch a new checked exception, and must not catch a removed one.
    List<String> checked =
        Stream.of(member.getExceptionTypes())
            .filter(one -> !RuntimeException.class.isAssignableFrom(one))
            .map(Class::getName)
            .sorted()
            .toList();
    String traits =
        modifiers(member)
            + result
            + variables(member.getTypeParameters())
            + (checked.isEmpty() ? "" : " throws " + String.join(", ", checked));
    offer(call(member) + (traits.isEmpty() ? "" : ": " + traits.strip()));
    if (member instanceof Method
        && !type.isInterface()
        && isExtensible()
        && !is(member, Modifier.FINAL | Modifier.STATIC)) {
      offer(call(member) + " can be overridden");
    }
  }

  private void offer(String fact) {
    surface.add(element, shortened(fact));
    OWN_TYPE
        .matcher(fact)
        .results()
        .forEach(name -> new JavaSurface(surface, load(name.group())).describe());
  }

  private Stream<Method> abstractMethods() {
    Stream<Method> notPublic =
        Stream.<Class<?>>iterate(type, one -> one != null, Class::getSuperclass)
            .flatMap(one -> Stream.of(one.getDeclaredMethods()))
            .filter(method -> !is(method, Modifier.PUBLIC));
    return Stream.concat(Stream.of(type.getMethods()), notPublic)
        .filter(method -> is(method, Modifier.ABSTRACT));
  }

  private String kind() {
    if (type.isInterface()) {
      return "an interface";
    }
    if (type.isEnum()) {
      return "an enum";
    }
    return type.isRecord() ? "a record" : "a class";
  }

  private boolean isExtensible() {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Stream.of(type.getDeclaredConstructors())
                .anyMatch(one -> is(one, Modifier.PUBLIC | Modifier.PROTECTED)));
  }

  private boolean isVisible(Member member) {
    return !member.isSynthetic()
        && (is(member, Modifier.PUBLIC) || (is(member, Modifier.PROTECTED) && isExtensible()));
  }

  private static boolean isAccessible(Class<?> type) {
    return (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
        && (type.getEnclosingClass() == null || isAccessible(type.getEnclosingClass()));
  }

  private static boolean is(Member member, int anyModifier) {
    return (member.getModifiers() & anyModifier) != 0;
  }

  private static String modifiers(Member member) {
    return (is(member, Modifier.PROTECTED) ? "protected " : "")
        + (is(member, Modifier.STATIC) ? "static " : "");
  }

  private static String call(Executable member) {
    String parameters = names(member.getGenericParameterTypes());
    return (member instanceof Method ? member.getName() : "new")
        + "("
        + (member.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters)
        + ")";
  }

  private static String variables(TypeVariable<?>[] variables) {
    return Stream.of(variables)
        .map(one -> " <" + one.getName() + " extends " + names(one.getBounds()) + ">")
        .collect(Collectors.joining());
  }

  private static String names(Type[] types) {
    return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
  }

  private String shortened(String fact) {
    String local = fact.replaceAll(Pattern.quote(type.getPackageName()) + "\\.(?=[A-Z])", "");
    return COMMON_PACKAGE.matcher(local).replaceAll("").replace(OWN, "");
  }

  private Class<?> load(String name) {
    return ReflectionSupport.tryToLoadClass(name, type.getClassLoader())
        .getOrThrow(IllegalStateException::new);
  }
}
