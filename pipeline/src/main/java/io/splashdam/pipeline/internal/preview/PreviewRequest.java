package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.Preview;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the user has asked of a preview. {@link io.splashdam.pipeline.PreviewOptions} explains the choices.
 *
 * @param directory null for {@code ID-preview}
 * @param keyFields by topic
 * @param changes null if only the examples are wanted
 */
public record PreviewRequest(
        @Nullable Path directory,
        Set<String> allowed,
        Map<String, List<String>> keyFields,
        boolean startsAgain,
        Consumer<String> progress,
        @Nullable Consumer<Preview.Change> changes) {}
