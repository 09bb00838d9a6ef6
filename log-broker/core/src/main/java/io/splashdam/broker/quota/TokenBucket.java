package io.splashdam.broker.quota;

/** Admits a large burst, and then makes the client wait until all of it is paid off (KIP-599). */
final class TokenBucket implements Usage {
    private final long burstSeconds;
    private double used;
    private double refillPerSecond;
    private long updatedMs;

    TokenBucket(long burstSeconds) {
        this.burstSeconds = burstSeconds;
    }

    @Override
    public int add(double amount, double limitPerSecond, long nowMs) {
        used = Math.max(0, usedAt(nowMs) + amount);
        refillPerSecond = limitPerSecond;
        updatedMs = nowMs;
        return (int) Math.max(0, Math.rint((used / limitPerSecond - burstSeconds) * 1000));
    }

    @Override
    public boolean isEmpty(long nowMs) {
        return usedAt(nowMs) == 0;
    }

    private double usedAt(long nowMs) {
        return Math.max(0, used - refillPerSecond * (nowMs - updatedMs) / 1000);
    }
}
