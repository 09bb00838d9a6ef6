package io.splashdam.server.api.request;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.RepeatLog;

/** Logs why topics are not created. Thread-safe. */
public final class RejectedTopicLog {
    private static final RepeatLog log = RepeatLog.of(RejectedTopicLog.class);

    private RejectedTopicLog() {}

    public static void onRefused(String topic, Outcome outcome, RequestContext requestContext) {
        boolean isUsual = outcome.error() == ErrorCode.THROTTLING_QUOTA_EXCEEDED
                || outcome.error() == ErrorCode.TOPIC_ALREADY_EXISTS
                || outcome.error() == ErrorCode.INVALID_TOPIC_EXCEPTION;
        if (isUsual) {
            return;
        }
        log.warn(EventLine.of("topic.refused")
                .with("topic", topic)
                .with("error", outcome.error())
                .with("client", requestContext.clientId())
                .with("peer", requestContext.host())
                .with("reason", outcome.message())
                .toString());
    }
}
