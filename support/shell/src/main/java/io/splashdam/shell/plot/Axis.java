package io.splashdam.shell.plot;

/**
 * An axis of a {@link LineChart}. Its range and its ticks follow from the values.
 *
 * @param label the quantity with its unit, such as {@code latency (ms)}
 */
public record Axis(String label, Scale scale) {
    /** How values are mapped to positions. */
    public enum Scale {
        /** Equal differences have equal lengths. The axis includes zero. */
        LINEAR,
        /** Equal ratios have equal lengths. Only positive values are shown. */
        LOGARITHMIC,
        /** Percentiles from 0 to less than 100. The distances from 90 to 99 and from 99 to 99.9 are equal. */
        PERCENTILE
    }

    /** Returns a linear axis that includes zero. */
    public static Axis linear(String label) {
        return new Axis(label, Scale.LINEAR);
    }

    /** Returns a logarithmic axis. */
    public static Axis logarithmic(String label) {
        return new Axis(label, Scale.LOGARITHMIC);
    }

    /** Returns an axis for values such as 50, 99 and 99.9. It cannot show 100. */
    public static Axis percentile() {
        return new Axis("percentile", Scale.PERCENTILE);
    }

    /** Returns a number that is proportional to the position of the value, and not finite if it has no position. */
    double transform(double value) {
        return switch (scale) {
            case LINEAR -> value;
            case LOGARITHMIC -> Math.log10(value);
            case PERCENTILE -> 2 - Math.log10(100 - value);
        };
    }
}
