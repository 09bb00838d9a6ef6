package io.splashdam.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class FrameAssemblerTest {
    private static final int MIB = 1 << 20;

    private final MemoryBudget requests = new MemoryBudget(10 * MIB);
    private final ClientShare share = new ClientShare("a", requests, new MemoryBudget(MIB), new MemoryBudget(MIB));

    private FrameAssembler begin(int frameBytes) {
        var assembler = new FrameAssembler(10 * MIB, () -> share);
        assembler.received(Unpooled.buffer().writeInt(frameBytes));
        assertThat(assembler.next()).isNull();
        assembler.received(Unpooled.wrappedBuffer(new byte[frameBytes]));
        return assembler;
    }

    @Test
    void ofTwoFramesThatWaitForEachOtherOneIsRefusedAndTheOtherIsReceived() {
        FrameAssembler first = begin(9 * MIB);
        FrameAssembler second = begin(9 * MIB);
        assertThat(first.next()).isNull();
        assertThat(first.violation()).isNull();

        assertThat(second.next()).isNull();
        assertThat(second.violation()).contains("queued.max.request.bytes");
        second.close();

        ByteBuf frame = first.next();
        assertThat(frame.readableBytes()).isEqualTo(9 * MIB);
        assertThat(requests.heldBytes()).isEqualTo(9 * MIB);
        frame.release();
    }
}
