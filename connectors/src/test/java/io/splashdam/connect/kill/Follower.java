package io.splashdam.connect.kill;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Follows a log of each rotation scheme, and writes its lines into files. This is the program that is killed and paused:
 * {@code Follower DIR}.
 */
final class Follower {
    private Follower() {}

    public static void main(String[] args) throws InterruptedException {
        Path directory = Path.of(args[0]);
        Splashdam splashdam = Splashdam.open(directory.resolve("data"));
        ConnectRunner runner = new ConnectRunner("follower", Embedded.on(splashdam));
        for (RotatingLog.Scheme scheme : RotatingLog.Scheme.values()) {
            String topic = scheme.name();
            splashdam.client().createTopicIfAbsent(topic, 1, Map.of());
            LogFiles tail = LogFiles.of(directory.resolve("logs").resolve(topic).resolve("app.log"))
                    .withRotationWaitMs(100);
            runner.source(topic, topic, tail, Connectors.SETTINGS);
            runner.sink(
                    topic + "-out",
                    List.of(topic),
                    Connectors.files(directory.resolve("out").resolve(topic)),
                    Connectors.SETTINGS);
        }
        System.out.println("running");
        Thread.sleep(Long.MAX_VALUE);
    }
}
