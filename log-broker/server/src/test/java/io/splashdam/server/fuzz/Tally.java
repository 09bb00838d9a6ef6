package io.splashdam.server.fuzz;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.ApiMessage;

/** Counts requests and their outcomes. Thread-safe. */
final class Tally {
    /** Connections that the broker closed. */
    final LongAdder closed = new LongAdder();

    /** Connections that were abandoned because a request may wait forever. */
    final LongAdder waiting = new LongAdder();

    private final LongAdder answered = new LongAdder();
    private final LongAdder frames = new LongAdder();
    private final Map<Integer, LongAdder> framesByKey = new ConcurrentSkipListMap<>();

    /** Responses that report at least one success. They show how far the requests get. */
    private final Map<Integer, LongAdder> successesByKey = new ConcurrentSkipListMap<>();

    /** Counts a frame by its API key. Random bytes count for the key that they happen to contain, if it is valid. */
    void sent(byte[] frame) {
        int key = frame.length < 2 ? -1 : ByteBuffer.wrap(frame).getShort();
        framesByKey
                .computeIfAbsent(key < 0 || key > 100 ? -1 : key, any -> new LongAdder())
                .increment();
        frames.increment();
    }

    void answered(int key, ApiMessage answer) {
        answered.increment();
        if (answer.toString().contains("errorCode=0")) {
            successesByKey.computeIfAbsent(key, any -> new LongAdder()).increment();
        }
    }

    @Override
    public String toString() {
        return frames + " frames, " + answered + " answered, " + closed + " connections closed by the broker, "
                + waiting + " left waiting; by key (-1: none): " + framesByKey + ", with a success in the answer: "
                + successesByKey;
    }
}
