package io.splashdam.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MalformedFrameIT {
    private static final RequestDecoder DECODER = new RequestDecoder(SupportedApis.ALL, Long.MAX_VALUE);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /**
     * The generated classes allocate a list or a hash table for the announced number of elements, which may be as large
     * as the rest of the frame in bytes.
     */
    private static final int ALLOCATED_PER_BYTE = 64;

    private static final int ALLOCATED_ANYWAY = 256 << 10;

    @Test
    void truncatedFramesAreInvalid() {
        Seeds.each(2, random -> {
            for (ByteBuf frame : GeneratedCodecTest.frames(random)) {
                for (int bytes = 0; bytes < frame.readableBytes(); bytes++) {
                    DecodedRequest decodedRequest = decode(frame.slice(0, bytes));
                    assertThat(decodedRequest)
                            .as(
                                    "%d of %d bytes of key %d version %d",
                                    bytes, frame.readableBytes(), frame.getShort(0), frame.getShort(2))
                            .isInstanceOf(DecodedRequest.Invalid.class);
                }
            }
        });
    }

    @Test
    void changedBytesNeverThrow() {
        Seeds.each(200, random -> {
            for (ByteBuf frame : GeneratedCodecTest.frames(random)) {
                for (int changes = random.nextInt(4); changes >= 0; changes--) {
                    frame.setByte(random.nextInt(frame.readableBytes()), interesting(random));
                }
                decode(frame);
            }
        });
    }

    @Test
    void randomBytesNeverThrow() {
        Seeds.each(20_000, random -> {
            ByteBuf frame =
                    Unpooled.buffer().writeShort(random.nextInt(130) - 2).writeShort(random.nextInt(20) - 1);
            byte[] bytes = new byte[random.nextInt(random.nextInt(20) == 0 ? 10_000 : 80)];
            random.nextBytes(bytes);
            decode(frame.writeBytes(bytes));
        });
    }

    @Test
    void tooLargeCountsDoNotAllocateMemory() {
        Seeds.each(10, random -> {
            for (ByteBuf frame : GeneratedCodecTest.frames(random)) {
                int readable = frame.readableBytes();
                int at = 8 + random.nextInt(Math.max(1, readable - 8));
                ByteBuf hostile = Unpooled.buffer()
                        .writeBytes(frame, 0, Math.min(at, readable))
                        .writeBytes(
                                random.nextBoolean()
                                        ? new byte[] {0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff}
                                        : new byte[] {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0x07})
                        .writeZero(random.nextInt(100_000));
                decode(hostile);
            }
        });
    }

    /** Kafka's own collection of keyed elements takes seconds for some of these keys, and minutes for others. */
    @Test
    @Tag("soak")
    void collidingKeysAreDecodedQuickly() {
        int equal = (RequestDecoder.MAX_DECODED_BYTES - 1000) / 16;
        String[] colliding = {"AaAaAa", "AaAaBB", "AaBBAa", "BBAaAa", "BBBBBB"};
        assertTakesLittleTime("no names", settings(1_000_000, index -> ""));
        assertTakesLittleTime("one name", settings(equal, index -> "retention.ms"));
        assertTakesLittleTime("names that hash alike", settings(800_000, index -> colliding[index % 5]));
        assertTakesLittleTime("rows of names", settings(800_000, index -> Integer.toString(index / 100 * 7919, 36)));
        assertTakesLittleTime("names in sequence", settings(800_000, index -> Integer.toString(index / 100, 36)));
        assertTakesLittleTime("topics with settings of one name", topicsWithSettings(400));
    }

    /**
     * Compares with a frame of the maximum size whose collections are too small for collisions to matter. The speed of a
     * shared machine changes from second to second, so both are measured again before the check fails.
     */
    private static void assertTakesLittleTime(String what, ByteBuf frame) {
        ByteBuf harmless = topicsWithSettings(16);
        double ratio = Double.MAX_VALUE;
        for (int attempt = 0; attempt < 4 && ratio >= 2; attempt++) {
            ratio = (double) cpuNs(frame) / cpuNs(harmless);
        }
        assertThat(ratio)
                .as("CPU time for %s, relative to a harmless request", what)
                .isLessThan(2);
    }

    private static long cpuNs(ByteBuf frame) {
        long beforeNs = THREADS.getCurrentThreadCpuTime();
        assertThat(decode(frame.duplicate())).isInstanceOf(DecodedRequest.Request.class);
        return THREADS.getCurrentThreadCpuTime() - beforeNs;
    }

    private static ByteBuf topicsWithSettings(int settings) {
        int topics = (RequestDecoder.MAX_DECODED_BYTES - 1000) / (settings * 4 + 20);
        ByteBuf frame = Unpooled.buffer()
                .writeShort(19)
                .writeShort(4)
                .writeInt(1)
                .writeShort(-1)
                .writeInt(topics);
        for (int topic = 0; topic < topics; topic++) {
            frame.writeShort(4)
                    .writeBytes(Integer.toString(36 * 36 * 36 + topic, 36).getBytes(StandardCharsets.UTF_8))
                    .writeInt(1)
                    .writeShort(1)
                    .writeInt(0)
                    .writeInt(settings);
            frame.writeZero(settings * 4);
        }
        return frame.writeInt(1000).writeBoolean(false);
    }

    @Test
    void decodesManyElementsWithDifferentKeys() {
        for (String prefix : new String[] {"topic-", "segment.ms"}) {
            for (int count : new int[] {999, 1_000, 1_001, 300_000}) {
                assertThat(decode(settings(count, index -> prefix + index))).isInstanceOf(DecodedRequest.Request.class);
            }
        }
    }

    /** Returns a CreateTopics request of version 4 for one topic with {@code count} configs without values. */
    private static ByteBuf settings(int count, IntFunction<String> name) {
        ByteBuf frame = Unpooled.buffer()
                .writeShort(19)
                .writeShort(4)
                .writeInt(1)
                .writeShort(-1)
                .writeInt(1)
                .writeShort(1)
                .writeByte('t')
                .writeInt(1)
                .writeShort(1)
                .writeInt(0)
                .writeInt(count);
        for (int i = 0; i < count; i++) {
            byte[] bytes = name.apply(i).getBytes(StandardCharsets.UTF_8);
            frame.writeShort(bytes.length).writeBytes(bytes).writeShort(-1);
        }
        return frame.writeInt(1000).writeBoolean(false);
    }

    @Test
    void unknownKeysAndVersionsAreInvalid() {
        for (int key = Short.MIN_VALUE; key <= Short.MAX_VALUE; key++) {
            for (short version : new short[] {-1, 0, 3, 19, Short.MAX_VALUE}) {
                if (!SupportedApis.ALL.isSupported((short) key, version) && key != 18) {
                    ByteBuf frame = Unpooled.buffer()
                            .writeShort(key)
                            .writeShort(version)
                            .writeZero(60);
                    assertThat(DECODER.decode(frame)).isInstanceOf(DecodedRequest.Invalid.class);
                }
            }
        }
    }

    @Test
    void onlyProduceMayExceedTheSizeLimit() {
        ByteBuf frame = Unpooled.buffer().writeShort(3).writeShort(1).writeZero(RequestDecoder.MAX_DECODED_BYTES);
        assertThat(decode(frame)).isInstanceOf(DecodedRequest.Invalid.class);
    }

    /** Decodes a frame. Checks that this throws no exception and allocates memory in proportion to the frame. */
    private static DecodedRequest decode(ByteBuf frame) {
        return decode(frame, true);
    }

    /** The first use of a code path loads and links classes, so a result above the limit is measured again. */
    private static DecodedRequest decode(ByteBuf frame, boolean mayRepeat) {
        long limit = (long) ALLOCATED_PER_BYTE * frame.readableBytes() + ALLOCATED_ANYWAY;
        long before = THREADS.getThreadAllocatedBytes(Thread.currentThread().threadId());
        DecodedRequest decodedRequest = DECODER.decode(frame.duplicate());
        long allocated = THREADS.getThreadAllocatedBytes(Thread.currentThread().threadId()) - before;
        if (allocated >= limit && mayRepeat) {
            return decode(frame, false);
        }
        assertThat(allocated).isLessThan(limit);
        return decodedRequest;
    }

    private static int interesting(Random random) {
        return List.of(0, 1, 0x7f, 0x80, 0xff, random.nextInt(256)).get(random.nextInt(6));
    }
}
