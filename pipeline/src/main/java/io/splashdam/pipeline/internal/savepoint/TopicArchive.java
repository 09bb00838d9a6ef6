package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.operator.Row;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the new state of a rescale in a topic, so that it is replicated, and any machine can complete the rescale.
 * Partition 1 has the manifest. The other files are in partition 0, and are named by their first offsets. A record
 * without a value ends a file.
 */
final class TopicArchive extends Archive {
    private final Cluster cluster;
    private final String topic;

    TopicArchive(Cluster cluster, String applicationId) {
        this.cluster = cluster;
        this.topic = cluster.application(applicationId).rescaleTopic();
    }

    void prepare(int replicas) {
        cluster.create(
                topic,
                new Journal.Topic(
                        2,
                        replicas,
                        Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1")));
    }

    void delete() {
        cluster.delete(Set.of(topic));
    }

    @Override
    String nextName() {
        return cluster.ends(topic).get(0).toString();
    }

    @Override
    OutputStream create(String name) {
        Appender appender = new Appender(cluster, topic);
        int partition = name.equals(MANIFEST) ? 1 : 0;
        byte[] key = name.getBytes(StandardCharsets.UTF_8);
        long nowMs = System.currentTimeMillis();
        Row row = Row.reusable();
        return new BufferedOutputStream(new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int at, int length) {
                for (int done = 0; done < length; done += 2 * BLOCK_BYTES) {
                    byte[] value = Arrays.copyOfRange(bytes, at + done, at + Math.min(done + 2 * BLOCK_BYTES, length));
                    appender.accept(partition, 0, row.wrap(key, value, nowMs, List.of()));
                }
            }

            @Override
            public void close() {
                try (appender) {
                    appender.accept(partition, 0, row.wrap(key, null, nowMs, List.of()));
                    appender.finish();
                }
            }
        });
    }

    @Override
    InputStream open(String name) {
        ChangelogReader reader = cluster.logClient().changelog(topic, name.equals(MANIFEST) ? 1 : 0);
        return new InputStream() {
            private final Deque<ByteArrayInputStream> fetched = new ArrayDeque<>();
            private long offset = name.equals(MANIFEST) ? 0 : Long.parseLong(name);
            private boolean hasEnded;

            @Override
            public int read() {
                return current().read();
            }

            @Override
            public int read(byte[] into, int at, int length) {
                return current().read(into, at, length);
            }

            private ByteArrayInputStream current() {
                fetched.removeIf(each -> each.available() == 0);
                while (fetched.isEmpty()
                        && !hasEnded
                        && offset >= reader.beginningOffset()
                        && offset < reader.endOffset()) {
                    offset = reader.read(offset, (timeMs, key, keyAt, keyLength, value, at, length) -> {
                        hasEnded |= length < 0;
                        if (!hasEnded) {
                            fetched.add(new ByteArrayInputStream(Arrays.copyOfRange(value, at, at + length)));
                        }
                    });
                }
                return fetched.isEmpty() ? new ByteArrayInputStream(new byte[0]) : fetched.element();
            }

            @Override
            public void close() {
                reader.close();
            }
        };
    }

    @Override
    public String toString() {
        return "topic " + topic;
    }
}
