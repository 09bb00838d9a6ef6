package io.splashdam.pipeline.internal.fingerprint;

import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.pipeline.TopologyCode;
import io.splashdam.streams.engine.pipeline.TopologyCode.Caller;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hashes the code that determines the results of an application or a sink. An unchanged program has the same hash in
 * each run. docs/guides/changes.md#keeping-the-state lists what is noticed. Thread-safe.
 *
 * <p>The hash ignores the code of other applications, and the compiler's options {@code -g} and {@code -parameters}.
 * Another version of the compiler can change it, for example for a {@code switch} over an enum.
 */
public final class CodeFingerprint {
    private static final Logger log = LoggerFactory.getLogger(CodeFingerprint.class);

    /** Each round finds the objects in the fields that the code of the previous round reads. Two are usual. */
    private static final int MAX_ROUNDS = 10;

    private CodeFingerprint() {}

    /** Notes the function that has defined a topology, so that the hash includes the values that it has captured. */
    public static void addDefinition(Topology topology, Object definition) {
        new TopologyCode(topology).setDefinition(definition);
    }

    /** Returns a hash of a topology and of the user's code in it, or nothing if that code cannot be read. */
    public static Optional<String> of(Topology topology) {
        return ifReadable(() -> text(new TopologyCode(topology)));
    }

    /**
     * Returns a hash of a class, or nothing if it cannot be read. The hash covers its fields with their classes, its
     * annotations, and the methods that a serde or a framework calls. It does not cover the name of a user's class.
     */
    public static Optional<String> of(Class<?> type) {
        return ifReadable(() -> {
            ReachedCode code = new ReachedCode(new UserClasses(List.of(type)), false);
            String name = code.descriptor(type.descriptorString());
            code.complete();
            return name + code.text();
        });
    }

    private static String text(TopologyCode topology) {
        List<Caller> callers = topology.callers().stream()
                .filter(caller -> UserClasses.mayBeOfUser(caller.type()))
                .toList();
        UserClasses classes =
                new UserClasses(callers.stream().<Class<?>>map(Caller::type).toList());
        FoundCode found = new FoundCode();
        for (int round = 1; ; round++) {
            ReachedCode code = new ReachedCode(classes, true);
            callers.forEach(code::addCaller);
            found.addTo(code, classes);
            CapturedValues values = new CapturedValues(classes, code.effects());
            String ofValues = topology.describe(values::ofEngine)
                    + values.ofStatics(code.staticFields())
                    + values.ofDefinition(topology.definition());
            if (values.found().hasSameCode(found) || round == MAX_ROUNDS) {
                return code.text() + ofValues;
            }
            found = values.found();
        }
    }

    private static Optional<String> ifReadable(Supplier<String> text) {
        try {
            return Optional.of(hash(text.get()));
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            log.debug("The code cannot be read, so its edits are not noticed", e);
            return Optional.empty();
        }
    }

    /** Returns 32 hexadecimal digits. */
    static String hash(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected SHA-256 in each JDK, but it is missing", e);
        }
    }
}
