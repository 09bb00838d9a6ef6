package io.splashdam.pipeline.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells joins which texts a source has changed in its keys. A record with the key {@code 1} and a field {@code 1.0} shows that. A topic
 * is read only when a join has missed such a text. Thread-safe, because all stream threads share one index.
 */
final class ChangedKeyTexts implements AutoCloseable {
    private static final Pattern WHOLE = Pattern.compile("-?\\d+");
    private static final Pattern FIELD = Pattern.compile(":\\s*\"?(-?\\d+\\.0|-?\\d\\.\\d+E\\d\\d?)\\s*[\",}]");

    /** The columns of the index. */
    private static final int AS_FIELD = 0;

    private static final int AS_KEY = 1;

    private final LogClient logClient;
    private final DigestTable texts = new DigestTable(2);
    private final Digester digester = new Digester();
    private final Map<String, List<Long>> readEnds = new HashMap<>();

    ChangedKeyTexts(LogClient logClient) {
        this.logClient = logClient;
    }

    /** Returns the settings with which an application runs. */
    StreamsConfig configOf(PipelineApplication application, PartGraph graph, AwaitedKeys awaited) {
        return application
                .outline()
                .configWithChangedKeys(
                        topic -> !graph.textSourcesOf(topic).isEmpty(),
                        this::isChanged,
                        (topic, text) -> awaited.add(application, topic, text));
    }

    private synchronized boolean isChanged(String topic, String text) {
        if (!isKnown(topic, text)) {
            readNewRecords(topic);
        }
        return isKnownAsChanged(topic, text);
    }

    /** Returns true if the records that have been read have a text, as a key or under its changed key. */
    synchronized boolean isKnown(String topic, String text) {
        return texts.find(digestOf(topic, text)) != DigestTable.MISSING;
    }

    synchronized boolean isKnownAsChanged(String topic, String text) {
        long slot = texts.find(digestOf(topic, text));
        return slot != DigestTable.MISSING && texts.get(slot, AS_FIELD) != 0 && texts.get(slot, AS_KEY) == 0;
    }

    synchronized void readNewRecords(String topic) {
        List<Long> from = readEnds.getOrDefault(topic, List.of());
        List<Long> ends =
                logClient.partitionsOf(topic).stream().map(logClient::endOffset).toList();
        if (!ends.equals(from)) {
            new TopicScan(logClient, topic)
                    .read(
                            number -> number < from.size() ? from.get(number) : 0,
                            ends,
                            (any, at, row) -> add(topic, row));
            readEnds.put(topic, ends);
        }
    }

    private void add(String topic, Row row) {
        byte[] keyBytes = row.keyBytes();
        byte[] value = row.valueBytes();
        if (keyBytes == null || value == null) {
            return;
        }
        String key = new String(keyBytes, UTF_8);
        if (WHOLE.matcher(key).matches()) {
            for (Matcher field = FIELD.matcher(new String(value, UTF_8)); field.find(); ) {
                if (new BigDecimal(field.group(1)).compareTo(new BigDecimal(key)) == 0) {
                    texts.set(texts.add(digestOf(topic, field.group(1))), AS_FIELD, 1);
                }
            }
        } else if (key.indexOf('.') > 0) {
            texts.set(texts.add(digestOf(topic, key)), AS_KEY, 1);
        }
    }

    private Digest digestOf(String topic, String text) {
        return digester.add(topic.getBytes(UTF_8)).add(text.getBytes(UTF_8)).finish();
    }

    @Override
    public synchronized void close() {
        texts.close();
        readEnds.clear();
    }
}
