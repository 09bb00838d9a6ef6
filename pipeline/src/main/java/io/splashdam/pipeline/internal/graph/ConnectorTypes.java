package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Creates the connectors that the keys {@code source.NAME.type} and {@code sink.NAME.type} name. The module {@code connectors}
 * provides this service. Thread-safe.
 */
public interface ConnectorTypes {
    /** Returns the service on the class path, or throws a {@link PipelineException}. */
    static ConnectorTypes installed() {
        return ServiceLoader.load(ConnectorTypes.class, ConnectorTypes.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new PipelineException(
                        PipelineException.Reason.NOT_FOUND,
                        "the keys source.* and sink.* need the connectors; add io.splashdam:splashdam-connectors"));
    }

    /**
     * Copies settings that are declared once, such as a connection, to the connectors that refer to them.
     *
     * @param connectors the keys that begin with {@code source.} or {@code sink.}
     * @param others the other keys of the pipeline, from which the declarations are removed
     */
    void insertShared(Map<String, String> connectors, Map<String, String> others);

    /** Creates a source, or throws an {@link IllegalArgumentException} with one line if a setting is invalid. */
    SourceConnector source(ConnectorProperties properties);

    /** Creates a sink, or throws an {@link IllegalArgumentException} with one line if a setting is invalid. */
    SinkConnector sink(ConnectorProperties properties);

    /**
     * Returns a source that reads a file once, and gives it the keys and values that another source would give it.
     *
     * @param original is not opened; null if there is no such source
     * @param keyField replaces the field that the original source takes as the key
     */
    SourceConnector sampleReader(@Nullable SourceConnector original, Path file, @Nullable String keyField);

    /** Returns a source that reads the same input, if that is known to change and to consume nothing. */
    Optional<SourceConnector> readOnly(SourceConnector original);
}
