package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.file.FileSink;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the application {@code a} keeps its progress beside a sink with its name. */
class SameNameIT extends SavedStateFixture {
    private PipelineBuilder alone() {
        return pipeline(builder -> concat(in(builder)));
    }

    private PipelineBuilder withSink(String name) {
        return alone().sink(name, List.of("out"), FileSink.into(temp.resolve("files")), ConnectSettings.defaults());
    }

    @Test
    void bothRunUntilTheSinkIsRemoved() throws Exception {
        run(withSink("a"), "a", 1);
        run(withSink("a"), "b", 2);

        assertThatThrownBy(() -> call(alone(), pipeline -> {
                    pipeline.serve();
                    return null;
                }))
                .hasMessageContaining("app.a.application.id=p-a.app");
        run(alone().set("app.a.application.id", "p-a.app"), "c", 3);

        expect("out", "abc");
        assertThat(values("out")).hasSize(3 * KEYS);
        recalculate(withSink("a"));
        run(withSink("a"), "d", 4);
        expect("out", "abcd");
    }

    @Test
    void aNewSinkDoesNotTakeTheGroupOfTheApplication() throws Exception {
        run(alone(), "a", 1);

        assertThatThrownBy(() -> run(withSink("a"), "b", 2)).hasMessageContaining("rename the one that is new");
        run(withSink("files"), "c", 3);

        expect("out", "abc");
    }
}
