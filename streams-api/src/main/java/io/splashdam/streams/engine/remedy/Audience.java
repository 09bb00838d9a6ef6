package io.splashdam.streams.engine.remedy;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.IntSupplier;

/**
 * Specifies how the reader of messages has invoked this process. It applies to the whole process, because messages are
 * written by the threads of tasks, connectors and plugins. It affects only texts. Thread-safe.
 */
public enum Audience {
    /** The user runs a command of the tool {@code splashdam}. */
    TOOL,
    /** The user runs a program that passes its arguments to a pipeline. */
    PROGRAM,
    /** The user calls the Java API. */
    JAVA;

    /** Has an entry for each running command. Commands in different threads may end in any order. */
    private static final Deque<Audience> RUNNING = new ConcurrentLinkedDeque<>();

    /** Returns the audience of the newest running command, or {@link #JAVA} if there is none. */
    static Audience current() {
        Audience newest = RUNNING.peekLast();
        return newest == null ? JAVA : newest;
    }

    /** Runs a command whose messages are for this audience, and returns its exit code. */
    public int during(IntSupplier command) {
        RUNNING.addLast(this);
        try {
            return command.getAsInt();
        } finally {
            RUNNING.removeLastOccurrence(this);
        }
    }
}
