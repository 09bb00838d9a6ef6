package io.splashdam.streams.kstream;

import io.splashdam.streams.errors.TopologyException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how records are printed: {@code s.print(Printed.<String, Long>toSysOut().withLabel("counts"))}. A line
 * has the form {@code [label]: key, value}.
 *
 * <p>Not thread-safe. The methods that begin with {@code with} change this object and return it.
 */
public class Printed<K, V> {
    protected final OutputStream outputStream;
    protected @Nullable String label;
    protected @Nullable String processorName;
    protected KeyValueMapper<? super K, ? super V, String> mapper = (key, value) -> key + ", " + value;

    private Printed(OutputStream outputStream) {
        this.outputStream = outputStream;
    }

    /** Creates a copy. */
    protected Printed(Printed<K, V> other) {
        outputStream = other.outputStream;
        label = other.label;
        processorName = other.processorName;
        mapper = other.mapper;
    }

    /** Prints to the standard output. */
    public static <K, V> Printed<K, V> toSysOut() {
        return new Printed<>(System.out);
    }

    /**
     * Prints to a file in UTF-8. An existing file is overwritten.
     *
     * @throws TopologyException if the path is empty, or the file cannot be created
     */
    public static <K, V> Printed<K, V> toFile(String path) {
        if (path.isBlank()) {
            throw new TopologyException("the path of the file to print to is empty");
        }
        try {
            return new Printed<>(Files.newOutputStream(Path.of(path)));
        } catch (IOException e) {
            throw new TopologyException("cannot print to " + path, e);
        }
    }

    /** Sets the label. The default is the name of the upstream operator. */
    public Printed<K, V> withLabel(String label) {
        this.label = Objects.requireNonNull(label, "label can't be null");
        return this;
    }

    /** Sets the name of the operator. */
    public Printed<K, V> withName(String name) {
        processorName = name;
        return this;
    }

    /** Sets the function that converts a record to text. */
    public Printed<K, V> withKeyValueMapper(KeyValueMapper<? super K, ? super V, String> mapper) {
        this.mapper = Objects.requireNonNull(mapper, "mapper can't be null");
        return this;
    }

    /** Returns the name of the operator, or null if it is generated. */
    public @Nullable Named named() {
        return processorName == null ? null : Named.as(processorName);
    }

    /** Returns an action that prints a record. It uses {@code defaultLabel} if no label has been set. */
    public ForeachAction<K, V> action(String defaultLabel) {
        PrintStream stream = outputStream instanceof PrintStream printing
                ? printing
                : new PrintStream(outputStream, true, StandardCharsets.UTF_8);
        String shown = Objects.requireNonNullElse(label, defaultLabel);
        KeyValueMapper<? super K, ? super V, String> text = mapper;
        return (key, value) -> stream.println("[" + shown + "]: " + text.apply(key, value));
    }
}
