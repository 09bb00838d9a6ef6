package io.splashdam.connect.internal.parse;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.perf.jmh.SampleText;
import io.splashdam.perf.jmh.SteadyState;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;

/** Decodes a line of 200 bytes strictly. */
public class StrictTextBenchmark extends SteadyState {
    private final byte[] line = SampleText.ofBytes(200);

    @Benchmark
    public String constructorFirst() throws BadFormat {
        return StrictText.decodeUtf8(line, BadFormat::new);
    }

    @Benchmark
    public String plainDecoder() throws CharacterCodingException {
        return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
    }
}
