package io.splashdam.server.api.request;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.broker.quota.QuotaType;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Charges one request to the quotas of its client. Owned by the connection's event loop; any thread may call {@link #throttleMs}. */
public final class RequestThrottle {
    /** Applies to requests without any quota. */
    public static final RequestThrottle NONE = new RequestThrottle(type -> null, delayMs -> {});

    private static final double NS_PER_PERCENT = 1e7;

    private final Function<QuotaType, ClientQuotas.@Nullable Quota> quotas;
    private final IntConsumer mute;
    private final ClientQuotas.@Nullable Quota time;
    private volatile int throttleMs;

    /** Throttles for the time of earlier requests, because that of this one is only known after its response. */
    public RequestThrottle(Function<QuotaType, ClientQuotas.@Nullable Quota> quotas, IntConsumer mute) {
        this.quotas = quotas;
        this.mute = mute;
        time = quotas.apply(QuotaType.REQUEST);
        if (time != null) {
            raise(time.use(0));
        }
    }

    /** Returns the throttle time for the response. */
    public int throttleMs() {
        return throttleMs;
    }

    public void chargeTime(long tookNs) {
        if (time != null) {
            time.use(tookNs / NS_PER_PERCENT);
        }
    }

    public void chargeProduce(int bytes) {
        var quota = quotas.apply(QuotaType.PRODUCE);
        if (quota != null) {
            raise(quota.use(bytes));
        }
    }

    /** Returns the size above which a Fetch response would always be throttled. */
    public int maxFetchBytes() {
        var quota = quotas.apply(QuotaType.FETCH);
        return quota == null ? Integer.MAX_VALUE : (int) quota.burst();
    }

    /** Charges records that are sent even if they exceed the quota. */
    public void chargeFetch(long bytes) {
        var quota = quotas.apply(QuotaType.FETCH);
        if (quota != null) {
            raise(quota.use((double) bytes));
        }
    }

    /** Returns whether these records may be sent. */
    public boolean admitFetch(long bytes) {
        var quota = quotas.apply(QuotaType.FETCH);
        return quota == null || bytes == 0 || admit(quota.useIfItFits((double) bytes));
    }

    /** Returns a throttle with only the mutation quota, which does not mute the connection. Another thread may use it. */
    public RequestThrottle forLaterMutations() {
        var quota = quotas.apply(QuotaType.MUTATION);
        return quota == null
                ? NONE
                : new RequestThrottle(type -> type == QuotaType.MUTATION ? quota : null, delayMs -> {});
    }

    /**
     * Creates or deletes partitions within the quota (KIP-599). A change that fails is refunded.
     *
     * @param mayRefuse whether the client knows THROTTLING_QUOTA_EXCEEDED; otherwise it is only muted
     */
    public CompletableFuture<Outcome> mutate(
            long partitions, boolean mayRefuse, Supplier<CompletableFuture<Outcome>> change) {
        var quota = quotas.apply(QuotaType.MUTATION);
        if (quota == null || partitions <= 0) {
            return change.get();
        }
        int count = (int) Math.min(partitions, Topics.MAX_NEW_PARTITIONS_PER_REQUEST);
        if (!mayRefuse) {
            raise(quota.use(count));
        } else if (!admit(quota.useUnlessExceeded(count))) {
            return CompletableFuture.completedFuture(new Outcome(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "controller_mutation_rate is exceeded; try again in " + throttleMs + " ms.",
                    null));
        }
        return change.get().whenComplete((outcome, failure) -> {
            if (failure == null && !outcome.isDone()) {
                quota.use(-count);
            }
        });
    }

    private boolean admit(ClientQuotas.Attempt attempt) {
        raise(attempt.throttleMs());
        return attempt.isAdmitted();
    }

    private void raise(int delayMs) {
        if (delayMs > throttleMs) {
            throttleMs = delayMs;
            mute.accept(delayMs);
        }
    }
}
