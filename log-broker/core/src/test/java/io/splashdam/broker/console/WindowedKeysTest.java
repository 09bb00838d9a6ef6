package io.splashdam.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowedKeysTest {
    @ParameterizedTest
    @CsvSource({
        "6162 0000019cadfd8900, ab@2026-03-02T10:00:00Z",
        "6162 0000019cadfd8900 00000000, ab@2026-03-02T10:00:00Z",
        "6162 0000019cadfd8ce8 0000019cadfd8900, ab@2026-03-02T10:00:00Z/2026-03-02T10:00:01Z",
        "0000000000000007 0000019cadfd8900, 7@2026-03-02T10:00:00Z",
        "00000007 0000019cadfd8900 00000000, 7@2026-03-02T10:00:00Z",
        "ff6c6f6e673a 0000000000000007 0000019cadfd8900, 7@2026-03-02T10:00:00Z",
        "6162 000000000000002a,",
        "000102 0000019cadfd8900,",
        "0000019cadfd8900,",
        "00,"
    })
    void recognizesOnlyKeysThatEndWithTimes(String hex, String expected) {
        byte[] bytes = HexFormat.of().parseHex("aa" + hex.replace(" ", "") + "bb");

        assertThat(WindowedKeys.describe(bytes, 1, bytes.length - 1)).isEqualTo(expected);
    }
}
