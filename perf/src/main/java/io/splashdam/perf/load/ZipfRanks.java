package io.splashdam.perf.load;

import java.util.random.RandomGenerator;

/**
 * Draws ranks from 1 to n with Zipf's distribution, without a table. Immutable.
 *
 * <p>The method is rejection-inversion (Hörmann and Derflinger, 1996). A point is chosen in the area below the curve
 * x<sup>-s</sup>. The area between k - 1/2 and k + 1/2 is slightly larger than k<sup>-s</sup>, and points in the
 * surplus are rejected.
 */
public final class ZipfRanks {
    private final long count;
    private final double exponent;
    private final double firstArea;
    private final double lastArea;

    /** No point is rejected that is at most this far below its rank. */
    private final double safeDistance;

    /** Creates a distribution of the ranks from 1 to {@code count}. */
    public ZipfRanks(long count, double exponent) {
        this.count = count;
        this.exponent = exponent;
        this.firstArea = lowestAreaOf(1);
        this.lastArea = areaUntil(count + 0.5);
        this.safeDistance = 2 - positionOf(lowestAreaOf(2));
    }

    /** Draws a rank. */
    public long next(RandomGenerator random) {
        while (true) {
            double area = firstArea + random.nextDouble() * (lastArea - firstArea);
            double position = positionOf(area);
            long rank = Math.max(1, Math.min(count, Math.round(position)));
            if (rank - position <= safeDistance || area >= lowestAreaOf(rank)) {
                return rank;
            }
        }
    }

    private double lowestAreaOf(long rank) {
        return areaUntil(rank + 0.5) - Math.pow((double) rank, -exponent);
    }

    /** Returns the integral of the curve from 1 to the position. */
    private double areaUntil(double position) {
        double log = Math.log(position);
        return exponent == 1 ? log : Math.expm1((1 - exponent) * log) / (1 - exponent);
    }

    /** The inverse of {@link #areaUntil}. */
    private double positionOf(double area) {
        return Math.exp(exponent == 1 ? area : Math.log1p(Math.max(-1, (1 - exponent) * area)) / (1 - exponent));
    }
}
