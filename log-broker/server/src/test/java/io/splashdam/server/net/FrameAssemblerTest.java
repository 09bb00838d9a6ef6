package io.splashdam.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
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

    @Test
    void manySmallChunksAreJoinedWithFewCopies() {
        byte[] sent = new byte[MIB];
        new Random(1).nextBytes(sent);
        var assembler = new FrameAssembler(MIB, () -> share);
        assembler.received(Unpooled.buffer(4).writeInt(MIB));
        Set<Integer> capacities = new HashSet<>();

        for (int offset = 0; offset < MIB; offset += 1024) {
            assembler.received(Unpooled.wrappedBuffer(sent, offset, 1024));
            capacities.add(assembler.readAheadBytes());
        }

        assertThat(capacities).hasSizeLessThan(40);
        ByteBuf frame = assembler.next();
        assertThat(ByteBufUtil.getBytes(frame)).isEqualTo(sent);
        frame.release();
    }
}
