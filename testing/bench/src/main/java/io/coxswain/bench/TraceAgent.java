package io.coxswain.bench;

import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A Java agent that records the inputs of a member's meters, so that the member needs no hook for
/// it. Each method that a [TraceEvents.Before] names first calls the annotated method, with itself
/// and its arguments.
public final class TraceAgent implements ClassFileTransformer {
  private static final String PACKAGE = "io/coxswain/server/cluster/";

  private final List<Method> hooks =
      Arrays.stream(TraceEvents.class.getMethods())
          .filter(hook -> hook.isAnnotationPresent(TraceEvents.Before.class))
          .toList();

  private TraceAgent() {}

  /// @param file the file to write the events to
  public static void premain(String file, Instrumentation instrumentation) throws IOException {
    TraceEvents.open(Path.of(file));
    instrumentation.addTransformer(new TraceAgent());
  }

  @Override
  public byte @Nullable [] transform(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
    byte[] changed = null;
    for (Method hook : hooks) {
      if ((PACKAGE + hook.getAnnotation(TraceEvents.Before.class).value()).equals(name)) {
        changed = insertCall(ClassFile.of().parse(changed == null ? bytes : changed), hook);
      }
    }
    return changed;
  }

  private static byte[] insertCall(ClassModel target, Method hook) {
    List<ClassDesc> parameters =
        Arrays.stream(hook.getParameterTypes())
            .map(type -> type.describeConstable().orElseThrow())
            .toList();
    MethodModel method =
        target.methods().stream()
            .filter(one -> one.methodName().equalsString(hook.getName()))
            .filter(one -> isPrefix(parameters, one.methodTypeSymbol()))
            .findFirst()
            .orElseGet(() -> exit(target, hook));
    CodeTransform call =
        new CodeTransform() {
          @Override
          public void atStart(CodeBuilder code) {
            code.aload(code.receiverSlot());
            for (int i = 1; i < parameters.size(); i++) {
              code.loadLocal(TypeKind.from(parameters.get(i)), code.parameterSlot(i - 1));
            }
            code.invokestatic(
                ClassDesc.of(TraceEvents.class.getName()),
                hook.getName(),
                MethodTypeDesc.of(CD_void, parameters));
          }

          @Override
          public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
          }
        };
    return ClassFile.of()
        .transformClass(target, ClassTransform.transformingMethodBodies(method::equals, call));
  }

  /// Whether the hook takes the receiver, and then the first parameters of the method.
  private static boolean isPrefix(List<ClassDesc> hook, MethodTypeDesc method) {
    return hook.size() - 1 <= method.parameterCount()
        && hook.subList(1, hook.size()).equals(method.parameterList().subList(0, hook.size() - 1));
  }

  /// Ends the member, because the JVM ignores a transformer's exceptions and the trace would
  /// silently lack events.
  private static MethodModel exit(ClassModel target, Method hook) {
    String message =
        "%s has no method that matches %s. Update TraceEvents."
            .formatted(target.thisClass().asInternalName(), hook);
    System.err.println(message);
    Runtime.getRuntime().halt(1);
    throw new IllegalStateException(message);
  }
}
