package io.splashdam.connect.pipeline;

import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;

/** Lets a process with other parts run beside its pipeline, so that a test can choose what each process does. */
final class UnseenVersion {
    private UnseenVersion() {}

    /** Returns a connection that behaves as if it might not use the group of its pipeline's version. */
    static LogClient on(String bootstrap) {
        return of(KafkaCluster.at(bootstrap, Map.of()));
    }

    private static LogClient of(LogClient log) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getName().equals("membersOf") && arguments[0].toString().endsWith("-version-running")) {
                return null;
            }
            try {
                Object result = method.invoke(log, arguments);
                return result instanceof LogClient copy ? of(copy) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        Class<?>[] types = {LogClient.class};
        return (LogClient) Proxy.newProxyInstance(LogClient.class.getClassLoader(), types, handler);
    }
}
