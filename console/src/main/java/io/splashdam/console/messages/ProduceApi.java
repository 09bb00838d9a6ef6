package io.splashdam.console.messages;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.http.User;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.read.Readers;
import io.splashdam.console.schemas.Decoder;
import io.splashdam.console.schemas.Schemas;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Serves the routes that write a message. Thread-safe. */
public final class ProduceApi {
    private final Broker broker;
    private final Readers readers;
    private final Schemas schemas;

    record Header(String name, Content.@Nullable Input value) {}

    record Produce(
            @Nullable Integer partition,
            Content.@Nullable Input key,
            Content.@Nullable Input value,
            @Nullable List<Header> headers) {}

    record Republish(int partition, long offset, String to) {}

    record Written(String topic, int partition, long offset) {}

    public ProduceApi(Broker broker, Readers readers, Schemas schemas) {
        this.broker = broker;
        this.readers = readers;
        this.schemas = schemas;
    }

    public void addTo(Routes routes) {
        routes.change("topics/{topic}/produce", this::produce);
        routes.change("topics/{topic}/republish", this::republish);
    }

    private Written produce(Call call) {
        TopicImage topic = readers.topic(call.user(), AclOperation.WRITE, call.path("topic"));
        Produce request = call.body(Produce.class);
        if (request.key() == null && request.value() == null) {
            throw Refusal.badRequest("A message requires a key or a value.");
        }
        List<RecordHeader> headers = Objects.requireNonNullElse(request.headers(), List.<Header>of()).stream()
                .map(header -> new RecordHeader(header.name(), Content.Input.parse(header.value(), "header")))
                .toList();
        var record = new NewRecord(
                broker.clock().millis(),
                Content.Input.parse(request.key(), "key"),
                Content.Input.parse(request.value(), "value"),
                headers);
        Content.Input.requireFit(request.key(), schemas, topic.name() + "-key");
        Content.Input.requireFit(request.value(), schemas, topic.name() + "-value");
        return write(call.user(), topic, request.partition(), record, EventLine.of("message.produced"));
    }

    /** A copy within a topic stays in its partition, because its producer may have had another partitioner. */
    private Written republish(Call call) {
        TopicImage from = readers.topic(call.user(), AclOperation.READ, call.path("topic"));
        Republish request = call.body(Republish.class);
        TopicImage to = readers.topic(call.user(), AclOperation.WRITE, request.to());
        int partition = SearchRequest.partition(from, request.partition());
        NewRecord original = readers.find(
                call.user(), from, partition, request.offset(), (record, outcome) -> NewRecord.copyOf(record));
        requireSchema(to, "key", original.key(), original);
        requireSchema(to, "value", original.value(), original);
        var copy = new NewRecord(broker.clock().millis(), original.key(), original.value(), original.headers());
        EventLine event = EventLine.of("message.republished")
                .with("from", from.name() + "-" + partition + "@" + request.offset());
        return write(call.user(), to, to.id().equals(from.id()) ? partition : null, copy, event);
    }

    /** Refuses a key or value that the readers of a topic with a schema could not read. Some serializers put the id into a header. */
    private void requireSchema(TopicImage topic, String part, byte @Nullable [] bytes, NewRecord record) {
        String subject = topic.name() + "-" + part;
        if (bytes == null
                || !schemas.exists()
                || record.headers().stream().anyMatch(header -> header.key().equals("__" + part + "_schema_id"))
                || schemas.find("/subjects/" + subject + "/versions").isEmpty()) {
            return;
        }
        int id = Decoder.idOf(ByteBuffer.wrap(bytes));
        if (id == 0
                || schemas.find("/schemas/ids/" + id + "/versions?deleted=true")
                        .valueStream()
                        .noneMatch(
                                version -> version.path("subject").asString("").equals(subject))) {
            throw Refusal.conflict(
                    "The " + part + " has no schema of " + subject
                            + ", so the readers of the topic could not read it; use splashdam produce --subject or --key-subject.");
        }
    }

    private Written write(User user, TopicImage topic, @Nullable Integer chosen, NewRecord record, EventLine event) {
        int partition = chosen != null ? chosen : partitionOf(record.key(), topic.partitions());
        String obstacle = record.obstacle(readers.topics().limits(topic), topic, partition);
        if (obstacle != null) {
            throw Refusal.badRequest(obstacle);
        }
        if (!broker.image().partition(topic, partition).isOnline()) {
            throw Refusal.unavailable("Partition " + partition + " of " + topic.name() + " is offline.");
        }
        ByteBuffer batch = record.toBatch();
        user.admit(QuotaType.PRODUCE, batch.remaining());
        // An append that has failed or takes too long may still take effect, so it is audited too.
        CompletableFuture<Long> appended = broker.client()
                .appendAsync(topic.name(), partition, batch)
                .whenCompleteAsync(
                        (offset, failure) -> user.audit(event.with("partition", topic.name() + "-" + partition)
                                .with("offset", failure == null ? offset : "unknown")),
                        Thread::startVirtualThread);
        return new Written(topic.name(), partition, Waiting.resultOf(appended, "The leader"));
    }

    /** Chooses a partition as Kafka's producer does. */
    private static int partitionOf(byte @Nullable [] key, int partitions) {
        return key == null
                ? ThreadLocalRandom.current().nextInt(partitions)
                : Utils.toPositive(Utils.murmur2(key)) % partitions;
    }
}
