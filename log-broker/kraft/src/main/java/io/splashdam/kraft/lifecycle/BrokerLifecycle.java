package io.splashdam.kraft.lifecycle;

import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides the heartbeats of a registered broker. Pure, and not thread-safe.
 *
 * <pre>
 *  RECOVERING ─unfence─► RUNNING ─shutDown─► SHUTTING_DOWN ─the controller agrees─► STOPPED
 *       any state ─the controller has another registration, or none─► REPLACED
 * </pre>
 */
public final class BrokerLifecycle {
    /** The interval while the broker waits for the controller to change its state. */
    static final long SHORT_INTERVAL_MS = 50;

    private final int brokerId;
    private final long brokerEpoch;
    private final long intervalMs;
    private State state = State.RECOVERING;
    private boolean wantsFence;

    /** Defines what the broker requests from the controller. */
    public enum State {
        /** The broker keeps its session, but stays fenced. */
        RECOVERING,
        /** The broker requests to be unfenced, also after a session has expired. */
        RUNNING,
        /** The broker requests that its leaderships are moved. */
        SHUTTING_DOWN,
        /** The broker is fenced and leads no partition. */
        STOPPED,
        /** Another process has registered with this id, or the broker was unregistered. */
        REPLACED
    }

    /** Creates the lifecycle of a broker that has just registered. */
    public BrokerLifecycle(int brokerId, long brokerEpoch, long intervalMs) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.intervalMs = intervalMs;
    }

    /** Returns the current state. */
    public State state() {
        return state;
    }

    /** Returns whether the broker sends no more heartbeats. */
    public boolean hasEnded() {
        return state == State.STOPPED || state == State.REPLACED;
    }

    /** Records that the broker can serve clients. */
    public void unfence() {
        if (state == State.RECOVERING) {
            state = State.RUNNING;
        }
    }

    /** Sets whether the broker requests to be fenced while it is running. */
    public void setFenced(boolean isFenced) {
        wantsFence = isFenced;
    }

    /** Begins the controlled shutdown. */
    public void shutDown() {
        if (!hasEnded()) {
            state = state == State.RECOVERING ? State.STOPPED : State.SHUTTING_DOWN;
        }
    }

    /**
     * Returns the next heartbeat.
     *
     * @param metadataOffset the offset of the last metadata record that the broker has applied
     */
    public BrokerHeartbeatRequestData heartbeat(long metadataOffset) {
        return new BrokerHeartbeatRequestData()
                .setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch)
                .setCurrentMetadataOffset(metadataOffset)
                .setWantFence(state == State.RECOVERING || (state == State.RUNNING && wantsFence))
                .setWantShutDown(state == State.SHUTTING_DOWN);
    }

    /** Applies the controller's response. Returns the delay until the next heartbeat in milliseconds. */
    public long onResponse(BrokerHeartbeatResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.STALE_BROKER_EPOCH || error == Errors.BROKER_ID_NOT_REGISTERED) {
            state = State.REPLACED;
        } else if (error == Errors.NONE && state == State.SHUTTING_DOWN && response.shouldShutDown()) {
            state = State.STOPPED;
        }
        boolean isSettled = state == State.RECOVERING || (state == State.RUNNING && response.isFenced() == wantsFence);
        return error == Errors.NONE && isSettled ? intervalMs : Math.min(intervalMs, SHORT_INTERVAL_MS);
    }
}
