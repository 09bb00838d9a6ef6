package io.splashdam.pipeline.internal.fingerprint;

import io.splashdam.streams.engine.pipeline.TopologyCode.Caller;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes all code of the user that some statements can reach. Methods, classes and static fields are numbered in the
 * order in which they are reached, so that the text does not depend on their names or on other code. Used by one thread.
 */
final class ReachedCode {
    private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^;<>:.\\[()]+)(?=[;<])");

    private final UserClasses classes;
    private final boolean hasNames;
    private final StringBuilder text = new StringBuilder();
    private final Deque<Runnable> undescribed = new ArrayDeque<>();
    private final List<Body> bodies = new ArrayList<>();
    private final Map<UserMethod, Body> methods = new HashMap<>();
    private final Map<UserField, StaticField> staticFields = new LinkedHashMap<>();
    private final Map<UserClass, Integer> types = new LinkedHashMap<>();

    /** The called methods that a subclass can override. */
    private final Set<UserMethod> overridable = new LinkedHashSet<>();

    private final Set<Step> lambdas = new HashSet<>();

    /** The descriptors of the callers and of the fields that the code uses. */
    private final Set<String> inputs = new HashSet<>();

    /** Describes a static field that the code uses. */
    record StaticField(UserClass owner, UserField field, Body initializer) {}

    /** @param hasNames true if the simple names of classes count. They are a part of the text of a record, for example */
    ReachedCode(UserClasses classes, boolean hasNames) {
        this.classes = classes;
        this.hasNames = hasNames;
    }

    /** Adds the statements with which a method has built the topology. */
    void addCaller(Caller caller) {
        UserClass type = Objects.requireNonNull(classes.find(UserClasses.nameOf(caller.type())));
        UserMethod method = Objects.requireNonNull(type.method(caller.method(), caller.descriptor()));
        inputs.add(method.descriptor);
        addSteps(method, Slice.ofLines(type, method, caller.lines()));
    }

    /** Adds some instructions of a method that have contributed to the topology. */
    void addSteps(UserMethod method, List<Step> steps) {
        Body body = newBody();
        body.isCaller = true;
        line("caller", body.number, new InstructionText(this, body, method).ofPart(steps));
    }

    /** Describes everything that has been reached, and what that reaches. */
    void complete() {
        while (!undescribed.isEmpty()) {
            undescribed.removeFirst().run();
        }
    }

    String text() {
        return text.toString();
    }

    Effects effects() {
        return new Effects(bodies);
    }

    Collection<StaticField> staticFields() {
        return staticFields.values();
    }

    /** Returns true if the instruction that creates a lambda has been reached. */
    boolean hasLambda(Step creation) {
        return lambdas.contains(creation);
    }

    /** Returns true if a parameter of a caller or a field has a type, so that other code may have created its object. */
    boolean mayReceive(String typeDescriptor) {
        return inputs.stream().anyMatch(input -> input.contains(typeDescriptor));
    }

    void onLambda(Step creation) {
        lambdas.add(creation);
    }

    /** Returns a body that the engine may run at any time. */
    Body newFunction() {
        Body body = newBody();
        body.isFunction = true;
        return body;
    }

    private Body newBody() {
        Body body = new Body(bodies.size());
        bodies.add(body);
        return body;
    }

    private void line(String kind, int number, String description) {
        text.append('\n').append(kind).append(number).append(' ').append(description);
    }

    /** Reaches a method, and returns the text that stands for it. */
    String call(Body caller, String owner, String name, String descriptor) {
        for (UserClass type : classes.hierarchy(owner)) {
            UserMethod method = type.method(name, descriptor);
            if (method != null) {
                Body callee = method(method);
                caller.callees.add(callee);
                if (canBeOverridden(method) && overridable.add(method)) {
                    List.copyOf(types.keySet()).forEach(each -> addOverride(each, method));
                }
                return "method" + callee.number;
            }
        }
        caller.onLibraryCall(owner, name);
        return type(owner) + "." + name + descriptor(descriptor);
    }

    private static boolean canBeOverridden(UserMethod method) {
        return method.isOfObjects() && !method.name.equals("<init>");
    }

    private void addOverride(UserClass type, UserMethod called) {
        UserMethod own = type.method(called.name, called.descriptor);
        if (own != null && !own.equals(called)) {
            Body override = method(own);
            method(called).callees.add(override);
            line("override", override.number, type(type.name) + " " + method(called).number);
        }
    }

    /** Reaches a method of the user. */
    Body method(UserMethod method) {
        Body known = methods.get(method);
        if (known != null) {
            return known;
        }
        Body body = newBody();
        methods.put(method, body);
        undescribed.add(() -> line("method", body.number, new InstructionText(this, body, method).ofMethod()));
        return body;
    }

    /** Reaches a field, and returns the text that stands for it. */
    String access(Body body, FieldInstruction step, boolean isInConstructor) {
        inputs.add(step.type().stringValue());
        String owner = step.owner().asInternalName();
        String name = step.name().stringValue();
        for (UserClass type : classes.hierarchy(owner)) {
            UserField field = type.field(name);
            if (field != null) {
                noteAccess(body, step, type.name, isInConstructor);
                return field.has(AccessFlag.STATIC)
                        ? "static" + staticField(type, field).initializer().number
                        : type(type.name) + "." + type.nameOf(field);
            }
        }
        noteAccess(body, step, owner, isInConstructor);
        return type(owner) + "." + name;
    }

    private static void noteAccess(Body body, FieldInstruction step, String owner, boolean isInConstructor) {
        Opcode opcode = step.opcode();
        String field = Effects.name(owner, step.name().stringValue());
        if (opcode == Opcode.GETFIELD || opcode == Opcode.GETSTATIC) {
            body.readFields.add(field);
        } else if (opcode == Opcode.PUTSTATIC || !isInConstructor) {
            body.writtenFields.add(field);
        }
    }

    private StaticField staticField(UserClass type, UserField field) {
        StaticField known = staticFields.get(field);
        if (known != null) {
            return known;
        }
        StaticField reached = new StaticField(type, field, newBody());
        staticFields.put(field, reached);
        undescribed.add(() -> describe(reached));
        return reached;
    }

    private void describe(StaticField reached) {
        Body body = reached.initializer();
        UserField field = reached.field();
        line("static", body.number, descriptor(field.descriptor) + " " + field.constant());
        UserMethod initializer = reached.owner().method("<clinit>", "()V");
        if (initializer != null) {
            List<Step> steps = Slice.ofField(reached.owner(), initializer, field.name);
            text.append(new InstructionText(this, body, initializer).ofPart(steps));
        }
    }

    /** Reaches a class whose objects the code may use, and returns the text that stands for it. */
    String type(String name) {
        if (name.startsWith("[")) {
            return descriptor(name);
        }
        UserClass type = classes.find(name);
        if (type == null) {
            return name;
        }
        if (types.putIfAbsent(type, types.size()) == null) {
            undescribed.add(() -> describe(type));
        }
        return "class" + types.get(type);
    }

    private void describe(UserClass type) {
        String name = hasNames ? type.simpleName() : "";
        line("class", Objects.requireNonNull(types.get(type)), name + new ClassText(this, classes, type).text());
        List.copyOf(overridable).forEach(called -> addOverride(type, called));
    }

    /** Reaches the classes in a descriptor or a generic signature, and returns it with their numbers. */
    String descriptor(String descriptor) {
        StringBuilder numbered = new StringBuilder();
        Matcher names = CLASS_IN_DESCRIPTOR.matcher(descriptor);
        int end = 0;
        while (names.find()) {
            numbered.append(descriptor, end, names.start(1)).append(type(names.group(1)));
            end = names.end();
        }
        return numbered.append(descriptor, end, descriptor.length()).toString();
    }
}
