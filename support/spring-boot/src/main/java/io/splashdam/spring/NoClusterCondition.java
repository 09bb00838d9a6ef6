package io.splashdam.spring;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if the settings name no cluster. Spring's default of {@code localhost:9092} does not count. */
final class NoClusterCondition implements Condition {
    private static final String SHARED = "spring.kafka.bootstrap-servers";

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Binder binder = Binder.get(context.getEnvironment());
        if (binder.bind(SHARED, Bindable.listOf(String.class)).isBound()) {
            return false;
        }
        // An embedded broker would take these clients away from their cluster.
        List<String> ofSomeClients = Stream.of("consumer", "producer", "streams")
                .map(client -> "spring.kafka." + client + ".bootstrap-servers")
                .filter(name -> binder.bind(name, Bindable.listOf(String.class)).isBound())
                .toList();
        if (!ofSomeClients.isEmpty()) {
            throw PipelineFailure.usage(
                    ofSomeClients.getFirst() + " does not apply to the pipeline", "name its cluster with " + SHARED);
        }
        return true;
    }
}
