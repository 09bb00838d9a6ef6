package io.splashdam.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.splashdam.broker.console.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
    private final Semaphore freeBytes = new Semaphore(RequestBody.MAX_TOTAL_BYTES);
    private final List<RequestBody> bodies = new ArrayList<>();

    private Page refusalOf(int bytes) {
        RequestBody body = new RequestBody(freeBytes);
        bodies.add(body);
        for (int sent = 0; sent < bytes; sent += 1_024) {
            body.add(Unpooled.wrappedBuffer(new byte[1_024]));
        }
        return body.refusal();
    }

    @Test
    void stalledUploadsDoNotBlockASmallRequest() {
        for (int i = 0; i < 4; i++) {
            assertThat(refusalOf(RequestBody.MAX_BYTES)).isNull();
        }
        assertThat(refusalOf(RequestBody.MAX_BYTES).status()).isEqualTo(Page.UNAVAILABLE);
        assertThat(refusalOf(4_096)).isNull();

        bodies.forEach(RequestBody::release);
        assertThat(freeBytes.availablePermits()).isEqualTo(RequestBody.MAX_TOTAL_BYTES);
    }
}
