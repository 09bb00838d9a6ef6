package io.splashdam.pipeline;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.pipeline.Preview.Counts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PreviewTest {
    private static final Counts EMPTY = new Counts(0, 0, 0, 0, 0, 0, 0, 0);
    private static final Counts SAME = new Counts(5, 5, 5, 0, 0, 0, 0, 0);

    private static Preview of(Counts... counts) {
        List<Preview.Topic> topics = IntStream.range(0, counts.length)
                .mapToObj(i -> new Preview.Topic("t" + i, true, List.of(), counts[i], List.of(), List.of()))
                .toList();
        return new Preview(topics, List.of(), 5, false);
    }

    @Test
    void aProofNeedsResults() {
        assertThatThrownBy(of()::expectSame).hasMessageContaining("neither version has any");
        assertThatThrownBy(of(EMPTY, EMPTY)::expectSame).hasMessageContaining("neither version has any");
        assertThatCode(of(SAME, EMPTY)::expectSame).doesNotThrowAnyException();
    }

    @Test
    void aProofNeedsAComparedResultInEachTopicThatHasAny() {
        assertThatThrownBy(of(SAME, new Counts(5, 5, 0, 0, 0, 0, 5, 0))::expectSame)
                .hasMessageContaining("all those of topic t1 are unsettled or expired");
        assertThatThrownBy(of(new Counts(0, 5, 0, 0, 0, 0, 0, 5), SAME)::expectSame)
                .hasMessageContaining("all those of topic t0 are unsettled or expired");
        assertThatCode(of(new Counts(5, 5, 4, 0, 0, 0, 1, 0))::expectSame).doesNotThrowAnyException();
    }
}
