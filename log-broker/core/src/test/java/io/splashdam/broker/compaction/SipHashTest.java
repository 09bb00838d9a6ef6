package io.splashdam.broker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The secret and the input are the bytes 0, 1, 2 and so on. The expected hashes are those of {@code openssl mac SIPHASH}. */
class SipHashTest {
    @ParameterizedTest
    @CsvSource({
        "0, A3817F04BA25A8E66DF67214C7550293",
        "7, A1F1EBBED8DBC153C0B84AA61FF08239",
        "8, 3B62A9BA6258F5610F83E264F31497B4",
        "15, 5493E99933B0A8117E08EC0F97CFC3D9",
        "20, 9E25FC833F2290733E9344A5E83839EB"
    })
    void hashesEqualThoseOfOpenSsl(int length, String expected) {
        for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
            ByteBuffer input = ByteBuffer.allocate(32).order(order);
            for (int next = -3; input.hasRemaining(); next++) {
                input.put((byte) next);
            }
            long[] halves = new long[2];

            new SipHash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L).hash(input, 3, length, halves, 0);

            ByteBuffer hash = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
            assertThat(hash.putLong(halves[0]).putLong(halves[1]).array())
                    .isEqualTo(HexFormat.of().parseHex(expected));
        }
    }
}
