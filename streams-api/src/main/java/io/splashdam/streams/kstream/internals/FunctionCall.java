package io.splashdam.streams.kstream.internals;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.invoke.LambdaMetafactory;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the call with which a program has passed a function to the DSL. The class file of the caller shows whether that function only
 * calls an accessor, as {@code Order::placed} and {@code order -> order.placed()} do. Immutable.
 *
 * @param index the position of the call in the code of the method
 * @param callee the method of the DSL, whose last parameter is the function
 */
public record FunctionCall(Class<?> caller, String method, String descriptor, int index, String callee) {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final ClassDesc FACTORY = ClassDesc.of(LambdaMetafactory.class.getName());

    /** Names a method without parameters. */
    public record Accessor(ClassDesc owner, String name) {}

    /** Returns the call of the method that calls this one. */
    public static FunctionCall ofCaller() {
        List<StackWalker.StackFrame> frames =
                STACK.walk(all -> all.skip(1).limit(2).toList());
        StackWalker.StackFrame from = frames.getLast();
        return new FunctionCall(
                from.getDeclaringClass(),
                from.getMethodName(),
                from.getDescriptor(),
                from.getByteCodeIndex(),
                frames.getFirst().getMethodName());
    }

    /** Returns the accessor whose result the function returns, unless it may do anything else. */
    public Optional<Accessor> accessor() {
        String name = "/" + caller.getName().replace('.', '/') + ".class";
        try (InputStream file = caller.getResourceAsStream(name)) {
            ClassFile parser = ClassFile.of(
                    ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
            return file == null ? Optional.empty() : Optional.ofNullable(accessorIn(parser.parse(file.readAllBytes())));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private @Nullable Accessor accessorIn(ClassModel file) {
        // A label between both instructions would be the target of a jump that brings another function.
        CodeElement previous = null;
        int at = 0;
        for (CodeElement element : codeOf(file, method, descriptor)) {
            if (at == index
                    && element instanceof InvokeInstruction call
                    && call.name().equalsString(callee)) {
                return previous instanceof InvokeDynamicInstruction function ? accessorOf(function, file) : null;
            }
            at += element instanceof Instruction instruction ? instruction.sizeInBytes() : 0;
            previous = element;
        }
        return null;
    }

    private static @Nullable Accessor accessorOf(InvokeDynamicInstruction function, ClassModel file) {
        if (!function.bootstrapMethod().owner().equals(FACTORY)
                || function.typeSymbol().parameterCount() > 0
                || !(function.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target)) {
            return null;
        }
        if (target.kind() == DirectMethodHandleDesc.Kind.VIRTUAL) {
            return new Accessor(target.owner(), target.methodName());
        }
        boolean isOwn = target.kind() == DirectMethodHandleDesc.Kind.STATIC
                && target.owner().equals(file.thisClass().asSymbol());
        List<CodeElement> body = isOwn ? codeOf(file, target.methodName(), target.lookupDescriptor()) : List.of();
        return body.size() == 3
                        && body.get(0) instanceof LoadInstruction
                        && body.get(1) instanceof InvokeInstruction call
                        && call.opcode() == Opcode.INVOKEVIRTUAL
                        && body.get(2) instanceof ReturnInstruction
                ? new Accessor(call.owner().asSymbol(), call.name().stringValue())
                : null;
    }

    private static List<CodeElement> codeOf(ClassModel file, String name, String descriptor) {
        return file.methods().stream()
                .filter(each -> each.methodName().equalsString(name)
                        && each.methodType().equalsString(descriptor))
                .flatMap(each -> each.code().stream())
                .map(CodeModel::elementList)
                .findAny()
                .orElse(List.of());
    }
}
