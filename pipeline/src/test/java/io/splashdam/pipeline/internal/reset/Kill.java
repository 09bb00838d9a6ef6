package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Ends a command at one of its steps. As after {@code kill -9}, no later step reaches the log. */
public final class Kill {
    private static final String STEPS =
            "source|fence|deleteTopics|deleteRecords|setTopicSetting|createTopic.*|growTopic|setOffsets|commit|beginCommit";

    private int stepsLeft;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    private Kill(int steps) {
        stepsLeft = steps;
    }

    /** Returns false if the command has fewer steps, and has finished. */
    public static boolean after(int steps, PipelineBuilder definition, LogConnection log, Consumer<Pipeline> command) {
        try (Pipeline pipeline = definition.build((LogClient) new Kill(steps).watched(LogClient.class, log))) {
            command.accept(pipeline);
            return false;
        } catch (Killed e) {
            return true;
        }
    }

    /** Does the same for a move, whose steps on both logs count. */
    public static boolean ofMoveAfter(int steps, PipelineBuilder definition, LogConnection log, LogConnection cluster) {
        Kill kill = new Kill(steps);
        try (Pipeline pipeline = definition.build((LogClient) kill.watched(LogClient.class, log))) {
            pipeline.moveTo((LogClient) kill.watched(LogClient.class, cluster));
            return false;
        } catch (Killed e) {
            return true;
        }
    }

    private Object watched(Class<?> type, Object real) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getName().matches(STEPS) && stepsLeft-- <= 0) {
                throw new Killed();
            }
            try {
                Object result = method.invoke(real, arguments);
                return Stream.of(LogClient.class, LogAdmin.class, OutputTransaction.class)
                        .filter(port -> port.isInstance(result))
                        .findFirst()
                        .map(port -> watched(port, result))
                        .orElse(result);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
