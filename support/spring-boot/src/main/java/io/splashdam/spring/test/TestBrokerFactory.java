package io.splashdam.spring.test;

import java.util.List;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Adds a {@link TestBroker} to the context of each {@link PipelineTest}, and {@link NoExit} to those of other tests. */
final class TestBrokerFactory implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        PipelineTest test = TestContextAnnotationUtils.findMergedAnnotation(testClass, PipelineTest.class);
        return test == null
                ? new NoExit()
                : new TestBroker(List.of(test.topics()), test.partitions(), test.externalDatabase());
    }
}
