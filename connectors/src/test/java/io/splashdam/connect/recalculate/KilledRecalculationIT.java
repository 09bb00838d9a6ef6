package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a program at random moments of its recalculations. Its outputs must always be those of one of its versions. */
@Tag("soak")
class KilledRecalculationIT {
    private static final Shop SHOP =
            Shop.FIRST.withSplit(true).withLargeCents(600).withPartitions(4);

    @TempDir
    Path directory;

    public static void main(String[] args) {
        SHOP.withFactor(Integer.parseInt(args[1]))
                .pipeline(Path.of(args[0]))
                .recalculateOnChange()
                .main("--embedded", Path.of(args[0], "data").toString());
    }

    @Test
    void tablesAreOldOrNewAndTheNextRunFinishes() throws Exception {
        long seed = Long.getLong("kill.seed", System.nanoTime());
        System.out.println("-Dkill.seed=" + seed);
        var random = new SplittableRandom(seed);
        var input = new ShopFiles(directory);
        for (int i = 0; i < 500; i++) {
            input.add("f" + i % 5, "s" + random.nextInt(1, 4), random.nextInt(1000), random.nextInt(100, 1000));
        }
        long beginNs = System.nanoTime();
        assertThat(start(1).waitFor()).isZero();
        long runMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);

        for (int factor = 2; factor < 2 + Soak.size(25); factor++) {
            Shop version = SHOP.withFactor(factor);
            List<String> before = input.found(version).revenue();
            if (random.nextBoolean()) {
                input.correct("f0", random.nextInt(100), random.nextInt(100, 1000));
            }
            for (int kills = random.nextInt(1, 3); kills > 0; kills--) {
                Process process = start(factor);
                boolean unused = process.waitFor(random.nextLong(runMs / 3, runMs * 5 / 4), TimeUnit.MILLISECONDS);
                process.destroyForcibly().waitFor();
                assertThat(input.rows("revenue", "start, city, cents"))
                        .isIn(before, input.expected(version).revenue());
            }

            assertThat(start(factor).waitFor()).isZero();
            assertThat(input.found(version)).isEqualTo(input.expected(version));
        }
    }

    private Process start(int factor) throws IOException {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledRecalculationIT.class.getName(),
                        directory.toString(),
                        String.valueOf(factor))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}
