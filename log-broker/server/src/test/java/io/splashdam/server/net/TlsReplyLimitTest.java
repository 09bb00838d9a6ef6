package io.splashdam.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class TlsReplyLimitTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new TlsReplyLimit());

    @Test
    void onlyShortRecordsThatAreNotSentCount() {
        write(TlsReplyLimit.MAX_UNSENT_RECORDS, 43);
        channel.flush();
        write(TlsReplyLimit.MAX_UNSENT_RECORDS, 43);
        write(1, 1_000);
        assertThat(channel.isOpen()).isTrue();

        write(1, 43);

        assertThat(channel.isOpen()).isFalse();
    }

    private void write(int records, int bytes) {
        for (int i = 0; i < records; i++) {
            var _ = channel.write(Unpooled.wrappedBuffer(new byte[bytes]));
        }
    }
}
