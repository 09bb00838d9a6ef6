package io.splashdam.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.ApiMessageType;
import org.junit.jupiter.api.Test;

class SupportedApisTest {
    @Test
    void produceBelowVersion3IsListedButRejected() {
        for (short version = 0; version < 3; version++) {
            assertThat(SupportedApis.ALL.isSupported((short) 0, version)).isFalse();
        }
        assertThat(SupportedApis.ALL.toCollection().find((short) 0).minVersion())
                .isZero();
    }

    @Test
    void throttleTimeCanBeEncodedInEveryVersion() {
        for (short key : SupportedApis.ALL.keys()) {
            var api = ApiMessageType.fromApiKey(key);
            for (short version = api.lowestSupportedVersion(); SupportedApis.ALL.isSupported(key, version); version++) {
                var response = api.newResponse();
                ThrottleTime.set(response, 1);
                ResponseEncoder.encode(new RequestHeader(key, version, 0, ""), response)
                        .release();
            }
        }
    }
}
