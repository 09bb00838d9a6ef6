package io.splashdam.broker.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RowBlockTest {
    private static final int WRITER = 21;

    private final Random random = new Random(1);

    @Test
    void aCompressedBlockHasTheSameWriterAndRows() {
        byte[] plain = block(200, "the same text in each row".getBytes(UTF_8));

        byte[] compressed = RowBlock.compress(plain, plain.length);

        assertThat(compressed).hasSizeLessThan(plain.length / 4);
        assertThat(RowBlock.of(compressed, 0, compressed.length).writer()).isEqualTo(WRITER);
        assertThat(rows(compressed)).hasSize(200).usingRecursiveComparison().isEqualTo(rows(plain));
    }

    @Test
    void smallAndRandomBlocksStayAsTheyAre() {
        byte[] small = block(10, new byte[50]);
        byte[] noise = new byte[4_000];
        random.nextBytes(noise);
        byte[] noisy = block(1, noise);

        assertThat(RowBlock.compress(small, small.length)).isNull();
        assertThat(RowBlock.compress(noisy, noisy.length)).isNull();
    }

    @Test
    void aTruncatedBlockOrAWrongLengthIsInvalid() {
        byte[] plain = block(200, new byte[30]);
        byte[] compressed = RowBlock.compress(plain, plain.length);
        int lengthAt = RowBlock.Kind.ORDERED_ROWS.prefix().length + 1;

        assertThat(rows(Arrays.copyOf(compressed, compressed.length - 1))).isNull();
        for (int difference : new int[] {-1, 1}) {
            byte[] damaged = compressed.clone();
            damaged[lengthAt + 1] += (byte) difference;
            assertThat(rows(damaged)).isNull();
        }
    }

    private static List<RowBlock.Row> rows(byte[] block) {
        return RowBlock.rowsOf(block, 0, block.length);
    }

    private static byte[] block(int rows, byte[] value) {
        var out = new ByteArrayOutputStream();
        out.writeBytes(RowBlock.Kind.ORDERED_ROWS.prefix());
        write(out, WRITER);
        for (int row = 0; row < rows; row++) {
            // An empty position, a step of 1 ms, no key, the value, and no headers.
            write(out, 0, 1, -1, value.length);
            out.writeBytes(value);
            write(out, 0);
        }
        return out.toByteArray();
    }

    private static void write(ByteArrayOutputStream out, int... numbers) {
        for (int number : numbers) {
            int rest = Varints.zigZag(number);
            for (; rest > 0x7F; rest >>>= 7) {
                out.write(rest | 0x80);
            }
            out.write(rest);
        }
    }
}
