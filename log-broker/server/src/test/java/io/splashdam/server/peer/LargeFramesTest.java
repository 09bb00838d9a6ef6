package io.splashdam.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class LargeFramesTest {
    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final short VERSION = 18;

    private final ByteBuffer frame = fetchResponse();
    private ByteBuf received = Unpooled.EMPTY_BUFFER;

    @Test
    void aLargeResponseNeedsNoMoreMemoryThanItsSize() {
        receive(frame.limit());

        assertThat(received.capacity()).isEqualTo(frame.limit());
        assertThat(received.nioBuffer()).isEqualTo(frame);
        received.release();
    }

    @Test
    void aResponseWithoutMemoryNamesThePartitionThatHasCausedIt() {
        var refusal = catchThrowableOfType(LargeFrames.TooLarge.class, () -> receive(frame.limit() - 1));

        assertThat(FetchResponseHead.lastPartition(refusal.head())).isEqualTo(new FetchConnection.Key(TOPIC, 1));
        received.release();
    }

    private void receive(long freeBytes) {
        var allocator = UnpooledByteBufAllocator.DEFAULT;
        for (int at = 0; at < frame.limit(); at += 300_000) {
            ByteBuf next = allocator.buffer().writeBytes(frame.slice(at, Math.min(300_000, frame.limit() - at)));
            received = new LargeFrames(() -> freeBytes).cumulate(allocator, received, next);
        }
    }

    private static ByteBuffer fetchResponse() {
        var topic = new FetchResponseData.FetchableTopicResponse().setTopicId(TOPIC);
        for (int bytes : List.of(100, 5_000_000, 0)) {
            topic.partitions()
                    .add(new FetchResponseData.PartitionData()
                            .setPartitionIndex(topic.partitions().size())
                            .setAbortedTransactions(List.of(new FetchResponseData.AbortedTransaction()))
                            .setCurrentLeader(new FetchResponseData.LeaderIdAndEpoch().setLeaderId(1))
                            .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(bytes))));
        }
        var response = new FetchResponseData().setResponses(List.of(topic));
        var cache = new ObjectSerializationCache();
        int bytes = 5 + response.size(cache, VERSION);
        ByteBuffer frame =
                ByteBuffer.allocate(4 + bytes).putInt(bytes).putInt(7).put((byte) 0);
        response.write(new ByteBufferAccessor(frame), cache, VERSION);
        return frame.flip();
    }
}
