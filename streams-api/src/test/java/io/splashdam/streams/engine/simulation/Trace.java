package io.splashdam.streams.engine.simulation;

/** Prints the events of a run if it is the only one ({@code -Dsimulation.seeds=1}). */
final class Trace {
    private static final boolean IS_ON = Integer.getInteger("simulation.seeds", 0) == 1;

    private Trace() {}

    @SuppressWarnings("AnnotateFormatMethod")
    static void print(String format, Object... arguments) {
        if (IS_ON) {
            System.out.println(format.formatted(arguments));
        }
    }
}
