package io.splashdam.spring;

import java.util.List;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if the settings name no cluster. Spring's default of {@code localhost:9092} does not count. */
final class NoClusterCondition implements Condition {
    static final String SHARED = "spring.kafka.bootstrap-servers";

    /** An embedded broker would take the clients of these settings away from their cluster. */
    private static final List<String> OTHERS = List.of(
            "spring.kafka.consumer.bootstrap-servers",
            "spring.kafka.producer.bootstrap-servers",
            "spring.kafka.streams.bootstrap-servers",
            "spring.kafka.properties.bootstrap.servers");

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Binder binder = Binder.get(context.getEnvironment());
        BindResult<List<String>> servers = binder.bind(SHARED, Bindable.listOf(String.class));
        if (servers.isBound()) {
            if (servers.get().stream().allMatch(String::isBlank)) {
                throw PipelineFailure.usage(
                        SHARED + " is empty", "name the cluster, or remove the setting for an embedded broker");
            }
            return false;
        }
        for (String name : OTHERS) {
            if (binder.bind(name, Bindable.listOf(String.class)).isBound()) {
                throw PipelineFailure.usage(
                        name + " does not apply to the pipeline", "name its cluster with " + SHARED);
            }
        }
        return true;
    }
}
