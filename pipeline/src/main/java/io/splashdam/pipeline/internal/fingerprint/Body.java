package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Opcode;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Describes what a method, or a part of one, does to fields and collections. Owned by the thread that hashes. */
final class Body {
    private static final List<String> MUTATORS = List.of(
            "add", "put", "set", "remove", "retain", "replace", "clear", "merge", "compute", "offer", "poll", "push",
            "pop", "sort", "fill", "shuffle");

    private static final Set<String> UNREPEATABLE = Set.of(
            "now",
            "nanoTime",
            "currentTimeMillis",
            "random",
            "randomUUID",
            "nextInt",
            "nextLong",
            "nextDouble",
            "createTempDirectory",
            "createTempFile",
            "pid");

    /** Lists the objects whose contents code can change without assigning a field. */
    enum Container {
        COLLECTION,
        MAP,
        ARRAY
    }

    final int number;
    final Set<Body> callees = new HashSet<>();

    /** Fields are named {@code org/example/Rule.rate}, after the class that declares them. */
    final Set<String> readFields = new HashSet<>();

    final Set<String> writtenFields = new HashSet<>();
    final Set<Container> changed = EnumSet.noneOf(Container.class);

    /** True for a lambda, or a method that a library calls. It may run for each record. */
    boolean isFunction;

    /** True for the statements that build the topology. */
    boolean isCaller;

    /** True if it calls a method of a stream or a table. */
    boolean callsDsl;

    /** True if it reads a clock or random numbers. */
    boolean isUnrepeatable;

    Body(int number) {
        this.number = number;
    }

    /** Notes a call of a library's method. */
    void onLibraryCall(String owner, String method) {
        callsDsl |= Statement.isStreamOrTable(owner);
        isUnrepeatable |= UNREPEATABLE.contains(method);
        if (method.equals("arraycopy")) {
            changed.add(Container.ARRAY);
        }
        boolean isOfContainers = owner.startsWith("java/util/") || owner.startsWith("kotlin/collections/");
        if (!isOfContainers || owner.contains("/atomic/") || owner.contains("/stream/") || !isMutator(method)) {
            return;
        }
        if (owner.contains("Map") || owner.endsWith("Properties") || owner.endsWith("Hashtable")) {
            changed.add(Container.MAP);
        } else {
            changed.add(owner.contains("Arrays") ? Container.ARRAY : Container.COLLECTION);
        }
    }

    private static boolean isMutator(String method) {
        for (String prefix : MUTATORS) {
            if (method.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Notes whether instructions assign elements of an existing array. The initializer of a new one has a DUP for each. */
    void findArrayWrites(List<Step> steps) {
        int writes = 0;
        boolean mayContinueArray = false;
        for (Step step : steps) {
            Opcode opcode = step.opcode();
            if (step.writesArray()) {
                writes++;
            } else if (opcode == Opcode.DUP && mayContinueArray) {
                writes--;
            }
            mayContinueArray = opcode == Opcode.NEWARRAY || opcode == Opcode.ANEWARRAY || step.writesArray();
        }
        if (writes > 0) {
            changed.add(Container.ARRAY);
        }
    }

    /** Returns some bodies, and all that they call directly or indirectly. */
    static Set<Body> withCallees(Collection<Body> first) {
        Set<Body> all = new HashSet<>(first);
        Deque<Body> open = new ArrayDeque<>(first);
        while (!open.isEmpty()) {
            for (Body callee : open.pop().callees) {
                if (all.add(callee)) {
                    open.push(callee);
                }
            }
        }
        return all;
    }
}
