package io.splashdam.pipeline.internal.pause;

import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.engine.app.Supervision;
import io.splashdam.streams.engine.operator.FailedRecord;

/** Represents an application or a connector that a failure can pause. Thread-safe. */
sealed interface SupervisedPart {
    /** Returns a name such as {@code sink.totals}. */
    String name();

    /** Returns the topic for the records that users skip. */
    String deadLetterTopic();

    /** Keeps the part from processing records, and lets reports and probes show the cause. */
    void pause(String cause);

    /** Lets the part continue from its last commit. */
    void resume();

    /** Called when the {@link SkipLog} is known to allow a skip. */
    void allowSkip(FailedRecord record);

    /** Called when the failure is over. */
    void hideCause();

    record Application(String name, String deadLetterTopic, Supervision supervision) implements SupervisedPart {
        @Override
        public void pause(String cause) {
            supervision.hold();
            supervision.showCause(cause);
        }

        @Override
        public void resume() {
            supervision.release();
        }

        @Override
        public void allowSkip(FailedRecord record) {
            supervision.allowSkip(record, deadLetterTopic);
        }

        @Override
        public void hideCause() {
            supervision.showCause("");
        }
    }

    /** A connector pauses itself, shows its own error, and asks the {@link SkipLog} about each bad record. */
    record Connector(String name, String deadLetterTopic, String connector, ConnectRunner runner)
            implements SupervisedPart {
        @Override
        public void pause(String cause) {}

        @Override
        public void resume() {
            runner.restart(connector);
        }

        @Override
        public void allowSkip(FailedRecord record) {}

        @Override
        public void hideCause() {}
    }
}
