package io.splashdam.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports a refused start with its message, which contains the remedy, instead of a stack trace. */
final class PipelineFailureAnalyzer extends AbstractFailureAnalyzer<PipelineFailure> {
    @Override
    protected FailureAnalysis analyze(Throwable root, PipelineFailure cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), null, cause);
    }
}
