package io.splashdam.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.registry.Registration.Registered;
import io.splashdam.schemas.format.SchemaType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Three nodes share a log that loses, repeats and delays appends, and loses their responses. It runs on one thread: while a
 * node waits for the log, the requests of the other nodes run.
 */
class WritersSimulationTest {
    private static final int NODES = 3;

    private final List<ByteBuffer> log = new ArrayList<>();
    private final List<ByteBuffer> delayed = new ArrayList<>();
    private final List<Replica> nodes = new ArrayList<>();
    private final Set<Integer> busy = new HashSet<>();
    private final Map<Integer, String> acknowledged = new HashMap<>();
    private final Set<String> deleted = new HashSet<>();
    private Random random = new Random(0);
    private int faultPercent;
    private int requestCount;

    private final class FaultyLog implements SchemaLog {
        @Override
        public long end() throws IOException {
            long end = log.size();
            disturb();
            return end;
        }

        @Override
        public ByteBuffer read(long offset) throws IOException {
            disturb();
            var batches = ByteBuffer.allocate(4_000);
            log.stream().skip(offset).limit(1 + random.nextInt(3)).forEach(batch -> batches.put(batch.duplicate()));
            return batches.flip();
        }

        @Override
        public long append(ByteBuffer batch) throws IOException {
            if (isFault()) {
                delayed.add(batch);
                throw new IOException("no response");
            }
            disturb();
            long offset = commit(batch);
            disturb();
            return offset;
        }
    }

    private boolean isFault() {
        return random.nextInt(100) < faultPercent;
    }

    private void disturb() throws IOException {
        if (random.nextInt(100) < 2 * faultPercent) {
            runRequest();
        }
        if (!delayed.isEmpty() && isFault()) {
            commit(delayed.remove(random.nextInt(delayed.size())));
        }
        if (isFault()) {
            if (random.nextInt(4) == 0) {
                throw new Refusal(Refusal.UNAVAILABLE, "The time is up.");
            }
            throw new IOException("no leader");
        }
    }

    private long commit(ByteBuffer batch) {
        ByteBuffer copy =
                ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
        new BatchView().wrap(copy, 0).assignOffset(log.size(), 0);
        log.add(copy);
        return log.size() - 1;
    }

    private Replica newNode() {
        return new Replica(new FaultyLog(), new Catalog(Budget.unlimited()), InstantSource.system(), 600_000, 0);
    }

    @Test
    void allNodesAgreeAndKnowWhatWasAcknowledged() {
        long first = Long.getLong("seed", 1);
        long ignored = 0;
        for (long seed = first; seed < first + Integer.getInteger("seeds", 30); seed++) {
            try {
                ignored += new WritersSimulationTest().simulate(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "repeat: mvn -pl schemas/registry -am test -Dtest=WritersSimulationTest -Dseeds=1 -Dseed="
                                + seed,
                        e);
            }
        }
        assertThat(ignored).as("records that lost a race").isPositive();
    }

    /** Returns the number of records that were ignored. */
    private long simulate(long seed) {
        random = new Random(seed);
        faultPercent = 5 + random.nextInt(15);
        for (int i = 0; i < NODES; i++) {
            nodes.add(newNode());
        }
        while (requestCount < 150) {
            runRequest();
        }
        faultPercent = 0;
        delayed.forEach(this::commit);
        Replica restarted = newNode();
        Object expected = restarted.read(WritersSimulationTest::content);
        nodes.forEach(
                node -> assertThat(node.read(WritersSimulationTest::content)).isEqualTo(expected));
        acknowledged.forEach((id, text) -> assertThat(
                        restarted.<String>read(catalog -> catalog.schema(id).text()))
                .isEqualTo(text));
        return log.size() - restarted.read(Catalog::revision);
    }

    private static Object content(Catalog catalog) {
        return catalog.subjects().stream()
                .map(name -> catalog.versions(name, true))
                .toList();
    }

    private void runRequest() {
        int node = random.nextInt(NODES);
        if (requestCount >= 150 || !busy.add(node)) {
            return;
        }
        requestCount++;
        try {
            switch (random.nextInt(10)) {
                case 0 -> nodes.set(node, newNode());
                case 1, 2 -> delete(nodes.get(node));
                case 3, 4 -> read(nodes.get(node));
                default -> register(nodes.get(node));
            }
        } catch (Refusal refusal) {
            assertThat(refusal.code()).isEqualTo(Refusal.UNAVAILABLE);
        } finally {
            busy.remove(node);
        }
    }

    private void register(Replica node) {
        String subject = "s" + random.nextInt(3);
        String text = Rest.avro("f" + random.nextInt(40) + "?");
        Registered result = register(node, subject, text);

        assertThat(acknowledged.computeIfAbsent(result.id(), id -> text)).isEqualTo(text);
        assertThat(acknowledged.values()).doesNotHaveDuplicates();
        assertThat(node.<Integer>peek(catalog -> catalog.requireVersion(subject, result.version(), true)
                        .schema()
                        .id()))
                .isEqualTo(result.id());
    }

    private static Registered register(Replica node, String subject, String text) {
        var submitted = new Submission(subject, SchemaType.AVRO, text, List.of(), 0, 0, false, null, null);
        return node.change(Owner.NONE, catalog -> new Registration(catalog, submitted).register(() -> {}))
                .response();
    }

    /** A deletion of the latest version that is applied twice, or not at all, shows here. */
    private void delete(Replica node) {
        String subject = "s" + random.nextInt(3);
        Owner owner = Owner.named("request " + requestCount);
        int version = node.change(owner, catalog -> {
                    if (catalog.versions(subject, false).isEmpty()) {
                        return new Change.Decision<>(null, 0);
                    }
                    return new Deletion(catalog, subject, false).ofVersion(Catalog.LATEST);
                })
                .response();
        assertThat(appliedChangesOf(owner)).isEqualTo(version > 0 ? 1 : 0);
        if (version > 0) {
            assertThat(deleted.add(subject + "/" + version)).isTrue();
            assertThat(node.<Boolean>peek(catalog ->
                            catalog.requireVersion(subject, version, true).isDeleted()))
                    .isTrue();
        }
    }

    private int appliedChangesOf(Owner owner) {
        var catalog = new Catalog(Budget.unlimited());
        int count = 0;
        for (ByteBuffer batch : log) {
            var cursor = new RecordCursor().open(new BatchView().wrap(batch, 0));
            cursor.next();
            Change.Entry entry = Json.entry(cursor.record().valueCopy());
            count += catalog.replay(entry) && entry.owner() == owner.id() ? 1 : 0;
        }
        return count;
    }

    private void read(Replica node) {
        Set<Integer> before = Set.copyOf(acknowledged.keySet());
        assertThat(node.<Boolean>read(catalog -> before.stream().allMatch(id -> catalog.schema(id) != null)))
                .isTrue();
    }

    @Test
    void anUnavailableLogIsNotAnUnknownId() {
        var unavailable = new SchemaLog() {
            @Override
            public long end() throws IOException {
                throw new IOException("it has no leader");
            }

            @Override
            public ByteBuffer read(long offset) {
                throw new AssertionError();
            }

            @Override
            public long append(ByteBuffer batch) {
                throw new AssertionError();
            }
        };
        var node = new Replica(unavailable, new Catalog(Budget.unlimited()), InstantSource.system(), 0, 0);
        assertThatThrownBy(() -> node.read(Catalog::subjects))
                .hasMessageContaining("no leader")
                .matches(e -> ((Refusal) e).status() == 503);
    }

    @Test
    void aRunningQueryNeitherDelaysNorSeesAChange() {
        Replica node = newNode();
        register(node, "a", Rest.avro("a"));

        int seen = node.read(catalog -> {
            CompletableFuture.runAsync(() -> register(node, "a", Rest.avro("a", "b?")))
                    .orTimeout(1, TimeUnit.MINUTES)
                    .join();
            return catalog.versions("a", true).size();
        });

        assertThat(seen).isEqualTo(1);
        assertThat(node.<Integer>peek(catalog -> catalog.versions("a", true).size()))
                .isEqualTo(2);
    }

    @Test
    void theIdOfALostRecordIsNotUsedAgain() {
        Replica node = newNode();
        register(node, "a", Rest.avro("a"));
        register(node, "b", Rest.avro("b"));
        node.change(Owner.NONE, catalog -> new Deletion(catalog, "a", false).ofSubject());
        log.set(1, BatchBuilder.empty(1, 2, 0));

        assertThat(register(newNode(), "c", Rest.avro("c")).id()).isEqualTo(3);
    }
}
