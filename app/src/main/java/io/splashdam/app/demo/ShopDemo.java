package io.splashdam.app.demo;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.samples.shop.Shop;
import io.splashdam.shell.StopSignal;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;

/** Implements {@code splashdam demo --console}: runs the sample {@link Shop} in a temporary directory until a signal. */
final class ShopDemo {
    private static final String GREETING = """
            ready kafka=%s console=%s

            A shop is taking orders. Open %2$s to watch it.
            A few cards are declined, and a few orders arrive late. After 30 s, the card service is slow for a minute.
            Ctrl-C stops the shop and deletes its data.
            """;

    private ShopDemo() {}

    static void run(PrintStream out) throws IOException, InterruptedException {
        var stop = new CountDownLatch(1);
        try (var signal = new StopSignal(stop::countDown);
                var directory = TemporaryDirectory.create("splashdam-demo");
                Splashdam splashdam = Splashdam.open(directory.path(), Shop.SETTINGS)) {
            String bootstrap = splashdam.listen(0);
            String url = Objects.requireNonNull(Broker.of(splashdam).console()).url();
            Shop.run(
                    splashdam,
                    bootstrap,
                    () -> out.printf(GREETING, bootstrap, url).flush(),
                    stop);
        }
    }
}
