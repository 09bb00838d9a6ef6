package io.splashdam.server.api;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.observe.EventLine;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why topics are not created. Clients like Kafka Connect ask again many times a second, so each reason is logged once a minute.
 * Thread-safe.
 */
final class RejectedTopicLog {
    private static final int MAX_LINES_PER_MINUTE = 100;
    private static final long MINUTE_MS = 60_000;

    private static final Logger log = LoggerFactory.getLogger(RejectedTopicLog.class);

    private final InstantSource clock;
    private final Set<String> logged = new HashSet<>();
    private long minuteStartMs;

    RejectedTopicLog(InstantSource clock) {
        this.clock = clock;
        this.minuteStartMs = clock.millis();
    }

    void onRefused(String topic, Outcome outcome, RequestContext requestContext) {
        boolean isUsual = outcome.error() == ErrorCode.THROTTLING_QUOTA_EXCEEDED
                || outcome.error() == ErrorCode.TOPIC_ALREADY_EXISTS
                || outcome.error() == ErrorCode.INVALID_TOPIC_EXCEPTION;
        if (isUsual) {
            return;
        }
        String line = EventLine.of("topic.refused")
                .with("topic", topic)
                .with("error", outcome.error())
                .with("client", requestContext.clientId())
                .with("peer", requestContext.host())
                .with("reason", outcome.message())
                .toString();
        if (isNew(line)) {
            log.warn(line);
        }
    }

    private synchronized boolean isNew(String line) {
        long nowMs = clock.millis();
        if (nowMs - minuteStartMs >= MINUTE_MS) {
            logged.clear();
            minuteStartMs = nowMs;
        }
        return logged.size() < MAX_LINES_PER_MINUTE && logged.add(line);
    }
}
