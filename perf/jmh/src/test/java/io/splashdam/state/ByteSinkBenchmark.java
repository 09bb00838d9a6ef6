package io.splashdam.state;

import io.splashdam.perf.jmh.SampleText;
import io.splashdam.perf.jmh.SteadyState;
import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Writes ASCII text as UTF-8. The longest text is above the limit of {@link ByteSink}. */
public class ByteSinkBenchmark extends SteadyState {
    private final ByteSink sink = new ByteSink(1024);
    private final byte[] array = new byte[1024];
    private String text;

    @Param({"8", "24", "100"})
    public int characters;

    @Setup
    public void generate() {
        text = new String(SampleText.ofBytes(characters), StandardCharsets.US_ASCII);
    }

    @Benchmark
    public int byLength() {
        sink.clear();
        sink.writeUtf8(text);
        return sink.size();
    }

    @Benchmark
    public int plainGetBytes() {
        sink.clear();
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        sink.write(encoded, 0, encoded.length);
        return sink.size();
    }

    @Benchmark
    public int plainEachCharacter() {
        int size = 0;
        while (size < text.length() && text.charAt(size) < 0x80) {
            array[size] = (byte) text.charAt(size);
            size++;
        }
        return size;
    }
}
