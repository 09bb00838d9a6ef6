package io.splashdam.connect.kill;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.util.Map;

/** Runs another cluster, which copies a growing file into a topic: {@code There DIR PORT}. This process is also killed. */
final class There {
    private There() {}

    public static void main(String[] args) throws InterruptedException {
        Splashdam splashdam = Splashdam.open(Path.of(args[0], "there"));
        splashdam.client().createTopicIfAbsent("orders", 3, Map.of());
        ConnectRunner runner = new ConnectRunner("there", Embedded.on(splashdam));
        LogFiles tail = LogFiles.of(Path.of(args[0], "orders.log")).withRotationWaitMs(50);
        runner.source("in", "orders", tail.as(new JsonLines("k")), Connectors.SETTINGS);
        splashdam.listen(Integer.parseInt(args[1]));
        System.out.println("running");
        Thread.sleep(Long.MAX_VALUE);
    }
}
