package io.splashdam.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Prepares and inspects the topics of tests. */
public final class Records {
    /** Lets everyone do what no ACL restricts. */
    public static final Map<String, String> WITH_ACLS =
            Map.of("authorizer.class.name", AuthorizerConfig.STANDARD, "allow.everyone.if.no.acl.found", "true");

    private Records() {}

    /** Appends a record. Headers have the form {@code name=value}. */
    public static long append(
            Splashdam node, String topic, int partition, String key, String value, String... headers) {
        List<RecordHeader> all = Stream.of(headers)
                .map(each -> each.split("=", 2))
                .map(each -> new RecordHeader(each[0], each[1].getBytes(UTF_8)))
                .toList();
        var record = new NewRecord(Broker.of(node).clock().millis(), key.getBytes(UTF_8), value.getBytes(UTF_8), all);
        return Broker.of(node).client().append(topic, partition, record.toBatch());
    }

    /** Returns the committed records as {@code key=value[header names]}, without the code of the console. */
    public static List<String> read(Splashdam node, String topic, int partition) {
        List<String> all = new ArrayList<>();
        var batch = new BatchView();
        try (LocalReader reader =
                Broker.of(node).client().reader(topic, partition, node.client().beginningOffset(topic, partition))) {
            while (!reader.isAtEnd()) {
                ByteBuffer batches = reader.poll(1 << 20, 0);
                for (int at = 0; batch.wrap(batches, at).isComplete(); at += batch.sizeBytes()) {
                    for (RecordCursor cursor = new RecordCursor().open(batch); cursor.next(); ) {
                        RecordView record = cursor.record();
                        all.add(UTF_8.decode(record.key()) + "="
                                + (record.hasValue() ? UTF_8.decode(record.value()) : "null")
                                + record.headers().stream()
                                        .map(RecordHeader::key)
                                        .toList());
                    }
                }
            }
        }
        return all;
    }

    /** Adds an ACL. The first one of a topic denies all other operations. */
    public static void allow(Splashdam node, AclOperation operation, String topic) {
        Broker.of(node)
                .securityChanges()
                .createAcls(List.of(new Acl(ResourceType.TOPIC, topic, false, Caller.ANONYMOUS, "*", operation, true)))
                .join();
    }
}
