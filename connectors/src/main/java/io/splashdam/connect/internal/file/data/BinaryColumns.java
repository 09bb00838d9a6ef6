package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.splashdam.connect.format.ParquetRows;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import io.splashdam.pipeline.internal.row.TopicReaders;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses a {@code String} for a binary column of Parquet without an annotation, because it would get hexadecimal digits. The source
 * records such columns, so that it also refuses a field that a class gets after the files have been read. Immutable.
 *
 * <pre>
 *   #binary   the paths of the fields, such as {@code city owners/name}. Each name is encoded as in a URL
 * </pre>
 */
public record BinaryColumns(DataFileOptions files) {
    static final String KEY = "#binary";

    /** Checks the columns of the rows that the topic has. Called when the source is opened. */
    public void checkRecorded() throws IOException {
        if (files.format() instanceof ParquetRows format && !format.readsBinaryAsString()) {
            expectNoString(files.pattern(), recorded());
        }
    }

    /** Checks and records the columns of a file, before its first row is passed on. */
    void check(String file, Collection<List<String>> fields, SourceOutput output) throws IOException {
        expectNoString(file, fields);
        if (!recorded().containsAll(fields)) {
            output.setOffset(
                    KEY,
                    Stream.concat(recorded().stream(), fields.stream())
                            .distinct()
                            .map(path -> path.stream()
                                    .map(name -> URLEncoder.encode(name, UTF_8))
                                    .collect(joining("/")))
                            .collect(joining(" ")));
        }
    }

    private List<List<String>> recorded() {
        return Stream.ofNullable(files.context().offsets().get(KEY))
                .flatMap(paths -> Stream.of(paths.split(" ", -1)))
                .map(path -> Stream.of(path.split("/", -1))
                        .map(name -> URLDecoder.decode(name, UTF_8))
                        .toList())
                .toList();
    }

    private void expectNoString(String place, Collection<List<String>> fields) throws IOException {
        for (List<String> path : fields) {
            if (files.readers().declareString(path)) {
                String reread = recorded().isEmpty()
                        ? ""
                        : " and use " + PipelineRemedies.reread(files.context().name());
                throw new QuestionException(place + ": the column "
                        + String.join(".", path).replace(TopicReaders.KEYS, "key")
                        + " has bytes without an annotation, which a String would get as hexadecimal digits. If they are text, set"
                        + " parquet.binary.as.string=true" + PipelineRemedies.inJava("withBinaryAsString") + reread
                        + ". Otherwise declare the field as a byte[]");
            }
        }
    }
}
