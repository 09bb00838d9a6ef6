package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.supervision.LargeAllocations;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what happens to requests that need a large part of the heap while another thread has one. */
class LargeRequestsIT {
    private static final int LARGE_BYTES = (int) (Runtime.getRuntime().maxMemory() / 50);

    @Test
    void theyWaitInTheirOrderWhileSmallOnesAreServed(@TempDir Path directory) throws Exception {
        try (var splashdam = Splashdam.open(directory, Map.of("num.network.threads", "1"))) {
            splashdam.client().createTopic("t", 1, Map.of());
            String address = splashdam.listen(0);
            try (var producer = new RawClient(address);
                    var admin = new RawClient(address);
                    var small = new RawClient(address)) {
                Thread other = new Thread(() -> LargeAllocations.run(() -> {
                    LargeAllocations.beforeGrowth(LARGE_BYTES);
                    producer.send(produce(LARGE_BYTES), 9).send(produce(1), 9);
                    admin.send(metadata(LARGE_BYTES / 128), 9);
                    for (int i = 0; i < 3; i++) {
                        small.ask(produce(1), 9, ProduceResponseData.class);
                    }
                }));
                other.start();
                other.join();

                assertThat(List.of(nextOffset(producer), nextOffset(producer))).containsExactly(3L, 4L);
                assertThat(admin.receive(MetadataResponseData.class, 9).topics())
                        .hasSize(1);
            }
        }
    }

    private static long nextOffset(RawClient producer) {
        return producer.receiveAny(ProduceResponseData.class, 9)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .baseOffset();
    }

    private static MetadataRequestData metadata(int names) {
        return new MetadataRequestData().setTopics(Collections.nCopies(names, new MetadataRequestTopic().setName("t")));
    }

    private static ProduceRequestData produce(int bytes) {
        var records = MemoryRecords.withRecords(Compression.zstd().build(), new SimpleRecord(new byte[bytes]));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(new TopicProduceData()
                        .setName("t")
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        return request;
    }
}
