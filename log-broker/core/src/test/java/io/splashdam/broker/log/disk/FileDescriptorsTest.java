package io.splashdam.broker.log.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FileDescriptorsTest {
    @Test
    void aLowLimitIsSharedWithConnections() throws IOException {
        FileDescriptors shares = FileDescriptors.of(1024, 60, 10_000);

        assertThat(shares.segmentFiles()).isEqualTo(450);
        assertThat(shares.isShortFor(450)).isFalse();
        assertThat(shares.isShortFor(451)).isTrue();
    }

    @Test
    void segmentFilesGetTheDescriptorsThatConnectionsDoNotNeed() throws IOException {
        assertThat(FileDescriptors.of(65_536, 60, 10_000).segmentFiles()).isEqualTo(55_412);
        assertThat(FileDescriptors.of(1024, 60, 100).segmentFiles()).isEqualTo(800);
    }

    @Test
    void aLimitBelowTheMinimumIsRejected() throws IOException {
        assertThat(FileDescriptors.of(156, 60, 10_000).segmentFiles()).isEqualTo(16);
        assertThatThrownBy(() -> FileDescriptors.of(155, 60, 10_000))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("155", "at least 156", "ulimit -n", "LimitNOFILE");
    }
}
