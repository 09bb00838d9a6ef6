package io.splashdam.kraft.controller;

import static io.splashdam.kraft.rpc.Ports.State.OPEN;
import static io.splashdam.kraft.rpc.Ports.State.REFUSED;
import static io.splashdam.kraft.rpc.Ports.State.SILENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FencingOrderTest {
    @Test
    void silentBrokersKeepTheirSession() {
        assertThat(FencingOrder.of(Map.of(1, OPEN, 2, REFUSED, 3, SILENT), 1)).containsExactly(2);
        assertThat(FencingOrder.of(Map.of(2, SILENT, 3, SILENT), 1)).isEmpty();
    }

    @Test
    void afterACrashOfAllNodesThoseThatReturnAreFencedLast() {
        assertThat(FencingOrder.of(Map.of(1, REFUSED, 2, REFUSED, 3, SILENT), 1))
                .containsExactly(3, 2, 1);
    }
}
