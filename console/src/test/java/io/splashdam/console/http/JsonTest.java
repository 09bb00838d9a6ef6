package io.splashdam.console.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.console.LookReport;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static final String LARGE = "\u0001".repeat(200_000);

    @Test
    void aListingThatIsTooLargeGetsFewerRows() {
        String page = Json.page(new Listing<>(80, 0, 50, Collections.nCopies(50, LARGE)))
                .body();

        assertThat(page).startsWith("{\"total\":80,\"skip\":0,\"limit\":3,").hasSizeLessThan(4 << 20);
    }

    @Test
    void anyOtherPageThatIsTooLargeIsRefused() {
        assertThatThrownBy(() -> Json.page(Map.of("rows", Collections.nCopies(50_000, LARGE))))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("request fewer rows");
    }

    @Test
    void theRecordsOfAStepCanBeSentToAnotherNode() {
        var output = new LookReport.Item("ann", new LookReport.Window(0, 60_000), null, 5, "");
        var entry = new LookReport.Entry("0_0", null, List.of(output), 0, "", "");
        var report = new LookReport("host", "node", "count", List.of(entry), true);

        assertThat(Json.read(Json.write(report), LookReport.class)).isEqualTo(report);
    }
}
