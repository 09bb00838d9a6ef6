package io.splashdam.streams.engine.log;

import io.splashdam.streams.engine.remedy.Remedy;

/**
 * The progress of the last operation that has changed the state of an application, as its {@link ResetMarker} stores it.
 *
 * <pre>
 *   done TIME
 *   pending STEPS
 *   pending STEPS \n rollback DIRECTORY
 *   pending STEPS \n rescale --tasks NUMBER
 * </pre>
 */
public sealed interface ResetState {
    /** Returns the stored text. */
    String encode();

    /** Returns the state for a stored text, which is empty if nothing is stored. */
    static ResetState parse(String text) {
        if (text.isEmpty()) {
            return new Untouched();
        }
        if (text.startsWith(Done.PREFIX)) {
            return new Done(text.substring(Done.PREFIX.length()));
        }
        if (!text.startsWith(PendingReset.PREFIX)) {
            return new Unknown("", text);
        }
        String[] lines = text.substring(PendingReset.PREFIX.length()).split("\n", 2);
        String steps = lines[0];
        if (lines.length == 1) {
            return new PendingReset(steps);
        }
        String operation = lines[1];
        if (operation.startsWith(PendingReturn.PREFIX)) {
            return new PendingReturn(steps, operation.substring(PendingReturn.PREFIX.length()));
        }
        if (operation.matches(PendingRescale.PREFIX + "\\d{1,9}")) {
            return new PendingRescale(steps, Integer.parseInt(operation.substring(PendingRescale.PREFIX.length())));
        }
        return new Unknown(steps, text);
    }

    /** No operation has begun yet. */
    record Untouched() implements ResetState {
        @Override
        public String encode() {
            return "";
        }
    }

    /** The last operation has finished. Local stores compare the time as a text. */
    record Done(String time) implements ResetState {
        private static final String PREFIX = "done ";

        @Override
        public String encode() {
            return PREFIX + time;
        }
    }

    /** An operation has not finished, and the application must not start. */
    sealed interface Pending extends ResetState {
        /** Returns the changes of topics as one line of JSON, or an empty text if they are unknown. */
        String steps();

        /** Returns the name of the operation for messages. */
        String name();

        /** Returns what the user has to repeat. */
        String remedy();
    }

    /** A reset has not finished. */
    record PendingReset(String steps) implements Pending {
        private static final String PREFIX = "pending ";

        @Override
        public String encode() {
            return PREFIX + steps;
        }

        @Override
        public String name() {
            return "reset";
        }

        @Override
        public String remedy() {
            return Remedy.FINISH_RESET.toString();
        }
    }

    /** A rollback has not finished. */
    record PendingReturn(String steps, String directory) implements Pending {
        private static final String PREFIX = "rollback ";

        @Override
        public String encode() {
            return PendingReset.PREFIX + steps + "\n" + PREFIX + directory;
        }

        @Override
        public String name() {
            return "rollback";
        }

        @Override
        public String remedy() {
            return Remedy.rollback(directory).toString();
        }
    }

    /** A rescale has not finished. */
    record PendingRescale(String steps, int tasks) implements Pending {
        private static final String PREFIX = "rescale --tasks ";

        @Override
        public String encode() {
            return PendingReset.PREFIX + steps + "\n" + PREFIX + tasks;
        }

        @Override
        public String name() {
            return "rescale";
        }

        @Override
        public String remedy() {
            return Remedy.rescale(tasks).toString();
        }
    }

    /** A newer version has stored a text that this version does not understand. */
    record Unknown(String steps, String text) implements Pending {
        @Override
        public String encode() {
            return text;
        }

        @Override
        public String name() {
            return "maintenance";
        }

        @Override
        public String remedy() {
            return "the operation with the newer version of Splashdam that began it";
        }
    }
}
