package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector.Context;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Calls a sink as its task would. In the JSON of its values, ' stands for ". */
record ReplacedTable(JdbcSink sink, String id, List<String> formerIds, Map<String, FieldType> types, String topicId) {
    static final TopicPartition ZERO = new TopicPartition("rows", 0);

    static ReplacedTable of(JdbcSink sink) {
        return new ReplacedTable(sink, "app-out", List.of(), Map.of(), "first");
    }

    ReplacedTable named(String name, String... former) {
        return new ReplacedTable(sink, name, List.of(former), types, topicId);
    }

    /** @param fields such as {@code id:int} */
    ReplacedTable typed(String... fields) {
        Map<String, FieldType> parsed = new LinkedHashMap<>();
        for (String field : fields) {
            parsed.put(field.split(":")[0], FieldType.parse(field.split(":")[1]));
        }
        return new ReplacedTable(sink, id, formerIds, parsed, topicId);
    }

    ReplacedTable onNewTopic() {
        return new ReplacedTable(sink, id, formerIds, types, topicId + "+");
    }

    Replacement check() throws IOException {
        return sink.replacement(request());
    }

    private Replacement.Request request() {
        return new Replacement.Request(id, formerIds, List.of(ZERO.topic()), types);
    }

    Sink open() throws IOException {
        return sink.open(new Context(id, List.of(ZERO), Map.of(), Map.of(ZERO.topic(), topicId)));
    }

    ReplacingSink begin() throws IOException {
        return sink.openReplacement(
                new Context(id, List.of(ZERO), Map.of(), Map.of(ZERO.topic(), topicId)), request(), Map.of());
    }

    Map<TopicPartition, Long> positions() throws IOException {
        try (Sink opened = open()) {
            return opened.positions().orElseThrow();
        }
    }

    void write(String... values) throws IOException, RejectedRecords {
        try (Sink opened = open()) {
            write(opened, values);
        }
    }

    void replace(String... values) throws IOException, RejectedRecords {
        try (ReplacingSink opened = begin()) {
            write(opened, values);
            opened.publish(Map.of(ZERO, (long) values.length));
        }
    }

    void write(Sink opened, String... values) throws IOException, RejectedRecords {
        List<SinkRecord> records = new ArrayList<>();
        for (String value : values) {
            byte[] json = value.replace('\'', '"').getBytes(UTF_8);
            records.add(new SinkRecord(ZERO, records.size(), 0, null, json, List.of(), topicId, types));
        }
        opened.write(records, Map.of(ZERO, (long) values.length));
    }
}
