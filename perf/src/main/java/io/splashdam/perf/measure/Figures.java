package io.splashdam.perf.measure;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.splashdam.shell.measure.Meter;
import io.splashdam.shell.measure.ProcessFigures;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * Holds the result of one run, or the medians of several. {@code -o json} prints these names in snake_case; scripts
 * depend on them.
 *
 * @param cpuSPerMillion CPU seconds per million records of the broker's process if its id is known, otherwise of this
 *     process
 * @param clientCpuSPerMillion CPU seconds per million records of this process
 * @param rssMb resident memory at the end, of the same process as {@code cpuSPerMillion}
 * @param deviceBytes bytes that this process has written to block devices
 * @param deviceBytesPerByte {@code deviceBytes} per byte of payload
 * @param recordsPerRequest records for each request that the clients have counted in their metrics; 0 if the load does
 *     not count requests
 */
public record Figures(
        String name,
        String durability,
        long records,
        double seconds,
        double recordsPerS,
        double mbPerS,
        long p50Us,
        long p95Us,
        long p99Us,
        long p999Us,
        long maxUs,
        @JsonProperty("cpu_s_per_million") double cpuSPerMillion,
        @JsonProperty("client_cpu_s_per_million") double clientCpuSPerMillion,
        double rssMb,
        long deviceBytes,
        double deviceBytesPerByte,
        double recordsPerRequest,
        int runs) {

    /** Describes what was measured. */
    public record Subject(String name, String durability, int recordBytes) {}

    /** Holds the resource usage before and after a run, and its duration. */
    public record Usage(ProcessFigures before, ProcessFigures after, long clientCpuNs, double seconds) {}

    /** Calculates the result of one run. */
    public static Figures of(Subject subject, Meter meter, Usage usage) {
        return of(subject, meter, usage, 0);
    }

    /** Calculates the result of one run, in which the clients have sent this number of requests. */
    public static Figures of(Subject subject, Meter meter, Usage usage, long requests) {
        Histogram us = meter.latenciesUs();
        long records = meter.records();
        double millions = Math.max(records, 1) / 1e6;
        double payloadBytes = meter.valueBytes() > 0 ? meter.valueBytes() : (double) records * subject.recordBytes();
        long written = usage.after().writtenBytes() - usage.before().writtenBytes();
        return new Figures(
                subject.name(),
                subject.durability(),
                records,
                rounded(usage.seconds()),
                rounded(records / usage.seconds()),
                rounded(payloadBytes / 1e6 / usage.seconds()),
                us.getValueAtPercentile(50),
                us.getValueAtPercentile(95),
                us.getValueAtPercentile(99),
                us.getValueAtPercentile(99.9),
                us.getMaxValue(),
                rounded((usage.after().cpuNs() - usage.before().cpuNs()) / 1e9 / millions),
                rounded(usage.clientCpuNs() / 1e9 / millions),
                rounded(usage.after().residentBytes() / 1e6),
                written,
                payloadBytes == 0 ? 0 : rounded(written / payloadBytes),
                requests == 0 ? 0 : rounded((double) records / requests),
                1);
    }

    /** Returns the median of each value separately. */
    public static Figures median(List<Figures> runs) {
        Figures first = runs.get(0);
        return new Figures(
                first.name(),
                first.durability(),
                middle(runs, Figures::records),
                middle(runs, Figures::seconds),
                middle(runs, Figures::recordsPerS),
                middle(runs, Figures::mbPerS),
                middle(runs, Figures::p50Us),
                middle(runs, Figures::p95Us),
                middle(runs, Figures::p99Us),
                middle(runs, Figures::p999Us),
                middle(runs, Figures::maxUs),
                middle(runs, Figures::cpuSPerMillion),
                middle(runs, Figures::clientCpuSPerMillion),
                middle(runs, Figures::rssMb),
                middle(runs, Figures::deviceBytes),
                middle(runs, Figures::deviceBytesPerByte),
                middle(runs, Figures::recordsPerRequest),
                runs.size());
    }

    private static double middle(List<Figures> runs, ToDoubleFunction<Figures> figure) {
        return rounded(
                Spread.of(runs.stream().map(figure::applyAsDouble).toList()).median());
    }

    private static long middle(List<Figures> runs, ToLongFunction<Figures> figure) {
        return Math.round(Spread.of(runs.stream()
                        .map(run -> (double) figure.applyAsLong(run))
                        .toList())
                .median());
    }

    private static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }
}
