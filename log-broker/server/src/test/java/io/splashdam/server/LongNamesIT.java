package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Group ids and transactional ids may have up to 32,767 bytes, which is the limit of Kafka's protocol and records, and
 * may contain any characters.
 */
@Timeout(60)
class LongNamesIT {
    private static final int MAX_BYTES = 32_767;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {" ", "a/b\n\u0000", "x", "\u00e4", "\u6d41"})
    void groupWithALongIdExistsAfterARestart(String characters) {
        String group = longest(characters);
        try (Splashdam splashdam = Splashdam.open(directory);
                RawClient client = new RawClient(splashdam.listen(0))) {
            JoinGroupResponseData joined = join(client, group);
            assertThat(Errors.forCode(joined.errorCode())).isEqualTo(Errors.NONE);
            assertThat(Errors.forCode(sync(client, group, joined).errorCode())).isEqualTo(Errors.NONE);
        }
        try (Splashdam again = Splashdam.open(directory);
                RawClient client = new RawClient(again.listen(0))) {
            DescribeGroupsRequestData request = new DescribeGroupsRequestData().setGroups(List.of(group));
            var described = await().until(
                            () -> client.ask(request, 5, DescribeGroupsResponseData.class)
                                    .groups()
                                    .get(0),
                            each -> each.errorCode() != Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
            assertThat(described.groupState()).isEqualTo("Stable");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "\u6d41"})
    void producerWithALongTransactionalIdCanStart(String characters) {
        try (Splashdam splashdam = Splashdam.inMemory();
                RawClient client = new RawClient(splashdam.listen(0))) {
            InitProducerIdRequestData request = new InitProducerIdRequestData()
                    .setTransactionalId(longest(characters))
                    .setTransactionTimeoutMs(1_000);
            assertThat(Errors.forCode(client.ask(request, 4, InitProducerIdResponseData.class)
                            .errorCode()))
                    .isEqualTo(Errors.NONE);
        }
    }

    private static String longest(String characters) {
        int bytes = characters.getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
        return characters.repeat(MAX_BYTES / bytes);
    }

    private static JoinGroupResponseData join(RawClient client, String group) {
        JoinGroupRequestProtocolCollection protocols = new JoinGroupRequestProtocolCollection();
        protocols.add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[] {0, 1}));
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(group)
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(1_000)
                .setProtocolType("consumer")
                .setProtocols(protocols);
        return client.ask(request, 3, JoinGroupResponseData.class);
    }

    private static SyncGroupResponseData sync(RawClient client, String group, JoinGroupResponseData joined) {
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(List.of(new SyncGroupRequestAssignment()
                        .setMemberId(joined.memberId())
                        .setAssignment(new byte[] {1})));
        return client.ask(request, 3, SyncGroupResponseData.class);
    }
}
