package io.tallystick.architecture;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Reads error codes and their messages from sources. A code is a constant argument for a parameter
 * {@code String code}, and its message is the argument for the last string after it. The sources
 * are parsed but not compiled, so methods are matched by name and number of parameters.
 */
final class ProgramMessages {
  /** Stands for a part of a message that is known only at run time. */
  static final String VALUE = "…";

  private static final String CODE_FORM = "[a-z]+(_[a-z0-9]+)+";

  /** One place that reports a code. */
  record Message(String code, String text) {}

  /** A method or constructor that takes a code; {@code text} is -1 if it takes no message. */
  private record Reporter(
      Path file, String name, int parameters, int code, int text, boolean isPrivate) {}

  /** The receiver is the text before the name, such as a class. */
  private record Call(
      Path file, String receiver, String name, List<? extends ExpressionTree> arguments) {}

  private record Constant(Path file, ExpressionTree value) {}

  private final List<Reporter> reporters = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final Map<String, List<Constant>> constants = new HashMap<>();

  private ProgramMessages() {}

  static List<Message> in(List<Path> sources) throws IOException {
    ProgramMessages found = new ProgramMessages();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
      for (CompilationUnitTree unit : task.parse()) {
        found.new Declarations(files.asPath(unit.getSourceFile())).scan(unit, "");
      }
    }
    return found.calls.stream().flatMap(found::messages).toList();
  }

  private Stream<Message> messages(Call call) {
    List<Reporter> fitting =
        reporters.stream()
            .filter(one -> one.name.equals(call.name) && one.parameters == call.arguments.size())
            .filter(one -> !one.isPrivate || one.file.equals(call.file))
            .filter(
                one ->
                    !call.receiver.matches("[A-Z]\\w*")
                        || one.file.endsWith(call.receiver + ".java"))
            .toList();
    List<Reporter> own = fitting.stream().filter(one -> one.file.equals(call.file)).toList();
    return (own.isEmpty() ? fitting : own)
        .stream().flatMap(reporter -> messages(call, reporter)).distinct();
  }

  private Stream<Message> messages(Call call, Reporter reporter) {
    String text = reporter.text < 0 ? VALUE : text(call.file, call.arguments.get(reporter.text));
    return choices(call.arguments.get(reporter.code))
        .map(code -> text(call.file, code))
        .filter(code -> code.matches(CODE_FORM))
        .map(code -> new Message(code, text));
  }

  private static Stream<ExpressionTree> choices(ExpressionTree expression) {
    return expression instanceof ConditionalExpressionTree choice
        ? Stream.concat(choices(choice.getTrueExpression()), choices(choice.getFalseExpression()))
        : Stream.of(expression);
  }

  /** The constant parts of a string. */
  private String text(Path file, ExpressionTree expression) {
    if (expression instanceof LiteralTree literal) {
      return String.valueOf(literal.getValue());
    }
    if (expression instanceof ParenthesizedTree inner) {
      return text(file, inner.getExpression());
    }
    if (expression instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
      String left = text(file, sum.getLeftOperand());
      String right = text(file, sum.getRightOperand());
      return left.equals(VALUE) && right.matches("\\d+") ? VALUE : left + right;
    }
    if (expression instanceof MethodInvocationTree call) {
      return call.getMethodSelect() instanceof MemberSelectTree method
              && method.getIdentifier().contentEquals("formatted")
          ? text(file, method.getExpression())
              .replaceAll("%[,.$\\d]*[sdfc]", VALUE)
              .replace("%%", "%")
          : VALUE;
    }
    return constant(file, expression).map(one -> text(one.file, one.value)).orElse(VALUE);
  }

  private Optional<Constant> constant(Path file, ExpressionTree name) {
    List<Constant> named = constants.getOrDefault(lastName(name), List.of());
    String owner =
        name instanceof MemberSelectTree member
            ? lastName(member.getExpression()) + ".java"
            : file.getFileName().toString();
    return named.stream()
        .filter(one -> one.file.endsWith(owner))
        .min((one, other) -> Boolean.compare(other.file.equals(file), one.file.equals(file)));
  }

  private static String lastName(Tree name) {
    return name instanceof MemberSelectTree member
        ? member.getIdentifier().toString()
        : name.toString();
  }

  /** Collects what one file declares and calls. The argument is the name of the enclosing class. */
  private final class Declarations extends TreeScanner<Void, String> {
    private final Path file;

    Declarations(Path file) {
      this.file = file;
    }

    @Override
    public Void visitClass(ClassTree type, String outer) {
      String name = type.getSimpleName().toString();
      List<VariableTree> components = new ArrayList<>();
      for (Tree member : type.getMembers()) {
        if (member instanceof VariableTree field) {
          if (!field.getModifiers().getFlags().contains(Modifier.STATIC)) {
            components.add(field);
          } else if (field.getInitializer() != null) {
            constants
                .computeIfAbsent(field.getName().toString(), none -> new ArrayList<>())
                .add(new Constant(file, field.getInitializer()));
          }
        }
      }
      if (type.getKind() == Tree.Kind.RECORD) {
        declare(name, components, type.getModifiers());
      }
      return super.visitClass(type, name);
    }

    @Override
    public Void visitMethod(MethodTree method, String type) {
      declare(
          method.getReturnType() == null ? type : method.getName().toString(),
          method.getParameters(),
          method.getModifiers());
      return super.visitMethod(method, type);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, String type) {
      String receiver =
          call.getMethodSelect() instanceof MemberSelectTree method
              ? lastName(method.getExpression())
              : "";
      calls.add(new Call(file, receiver, lastName(call.getMethodSelect()), call.getArguments()));
      return super.visitMethodInvocation(call, type);
    }

    @Override
    public Void visitNewClass(NewClassTree call, String type) {
      calls.add(new Call(file, "", lastName(call.getIdentifier()), call.getArguments()));
      return super.visitNewClass(call, type);
    }

    private void declare(
        String name, List<? extends VariableTree> parameters, ModifiersTree modifiers) {
      int code = -1;
      int text = -1;
      for (int at = 0; at < parameters.size(); at++) {
        VariableTree parameter = parameters.get(at);
        if (parameter.getType().toString().equals("String")) {
          if (parameter.getName().contentEquals("code")) {
            code = at;
          } else if (code >= 0) {
            text = at;
          }
        }
      }
      if (code >= 0) {
        reporters.add(
            new Reporter(
                file,
                name,
                parameters.size(),
                code,
                text,
                modifiers.getFlags().contains(Modifier.PRIVATE)));
      }
    }
  }
}
