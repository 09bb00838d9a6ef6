package io.splashdam.perf.compare.pipeline;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates heartbeats for a program that reports each device with a low battery after 40 minutes of silence. Each device has a beat in each of
 * two half hours, so all timers are pending at once. Each is set, moved and fired.
 */
final class Beats {
    private static final long DURATION_MS = 3_600_000;

    /** A prime, so that the devices come in a mixed order. */
    private static final long STEP = 1_000_000_007;

    private Beats() {}

    /**
     * Returns the expected results.
     *
     * @param hasHotKey true if every other row comes from one further device
     */
    static List<String> generate(Path directory, long rows, boolean hasHotKey) throws IOException {
        long devices = Math.max(1, rows / (hasHotKey ? 4 : 2));
        long startMs = PipelineJob.timeOf(0).toEpochMilli();
        List<String> silent = new ArrayList<>();
        try (BufferedWriter beats = Files.newBufferedWriter(directory.resolve("beats.csv"))) {
            beats.write("device,ms,battery\n");
            for (long beat = 0; beat < 2 * devices; beat++) {
                long device = beat * STEP % devices;
                long timeMs = startMs + beat * DURATION_MS / (2 * devices);
                long battery = (device + beat / devices) % 100;
                beats.write("d" + device + "," + timeMs + "," + battery + "\n");
                if (hasHotKey) {
                    beats.write("hot," + timeMs + ",100\n");
                }
                if (battery == 0 && beat >= devices) {
                    silent.add("{\"device\":\"d" + device + "\",\"ms\":" + timeMs + "}");
                }
            }
        }
        return silent;
    }
}
