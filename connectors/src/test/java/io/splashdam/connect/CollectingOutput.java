package io.splashdam.connect;

import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Collects the records of a source in memory, and keeps its offsets as a commit would. It also stands for the topic. */
public final class CollectingOutput implements SourceOutput, SourceHistory {
    public final List<String> values = new ArrayList<>();
    public final List<SourceRecord> records = new ArrayList<>();
    public final List<String> keys = new ArrayList<>();
    public final List<String> rejected = new ArrayList<>();
    public final Map<String, String> offsets = new HashMap<>();

    @Override
    public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
        records.add(record);
        values.add(text(record.value()));
        keys.add(text(record.key()));
        return true;
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
        rejected.add(place + ": " + reason + " [" + text(bytes) + "]");
    }

    @Override
    public void setOffset(String sourcePartition, String offset) {
        if (offset == null) {
            offsets.remove(sourcePartition);
        } else {
            offsets.put(sourcePartition, offset);
        }
    }

    @Override
    public void read(long fromMs, Predicate<SourceRecord> receiver) {
        records.stream().takeWhile(receiver).forEach(any -> {});
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }
}
