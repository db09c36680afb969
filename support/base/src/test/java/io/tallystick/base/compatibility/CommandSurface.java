package io.tallystick.base.compatibility;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Describes what a picocli command accepts, including its hidden options. */
public final class CommandSurface {
  private CommandSurface() {}

  /**
   * @param command the object with picocli's annotations
   */
  public static Surface add(Surface surface, String words, Object command) {
    CommandSpec spec = new CommandLine(command).getCommandSpec();
    surface.add(words);
    for (OptionSpec option : spec.options()) {
      add(surface, words, List.of(option.names()), option);
    }
    for (PositionalParamSpec argument : spec.positionalParameters()) {
      add(surface, words, List.of("argument " + (argument.index().min() + 1)), argument);
    }
    return surface;
  }

  private static void add(Surface surface, String words, List<String> names, ArgSpec argument) {
    if (argument.required()) {
      surface.require(words, names);
    }
    for (String name : names) {
      uses(argument).forEach(use -> surface.add(words, name + use));
    }
  }

  /** The accepted forms of the arguments. Each is listed separately, so more can be added. */
  private static List<String> uses(ArgSpec argument) {
    List<String> uses = new ArrayList<>();
    int least = argument.arity().min();
    if (least == 0 && argument.isOption()) {
      uses.add("");
    }
    if (argument.arity().max() > 0) {
      values(argument).forEach(value -> uses.add((" " + value).repeat(Math.max(1, least))));
    }
    if (argument.isOption() && argument.arity().max() > Math.max(1, least)) {
      uses.add(" with " + argument.arity() + " values");
    }
    if (argument.isMultiValue()) {
      uses.add(" repeated");
    }
    if (!argument.splitRegex().isEmpty()) {
      uses.add(" split at " + argument.splitRegex());
    }
    return uses;
  }

  private static Stream<String> values(ArgSpec argument) {
    Class<?>[] types = argument.auxiliaryTypes();
    if (types[0].isEnum()) {
      return Stream.of(types[0].getEnumConstants())
          .map(value -> value.toString().toLowerCase(Locale.ROOT));
    }
    String value = Stream.of(types).map(CommandSurface::name).collect(Collectors.joining("="));
    // A long accepts every int.
    return value.equals("<long>") ? Stream.of("<int>", value) : Stream.of(value);
  }

  private static String name(Class<?> type) {
    return "<" + MethodType.methodType(type).unwrap().returnType().getSimpleName() + ">";
  }
}
