package io.splashdam.streams.engine.time;

/**
 * What a reader knows about one writer of its partition: from the writer's next record, or else from the last one and from
 * promises.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class WriterClock implements WatermarkInput {
    private final Frontier promises = new Frontier();
    private final Stamp record;
    private Promise promise = Promise.NONE;

    /** The round of the last record that has been read. */
    private long round;

    /** True while the writer has records that have not been processed. */
    private boolean isPending;

    /** @param record is changed for each record that is read */
    public WriterClock(Stamp record) {
        this.record = record;
    }

    /** See {@link Frontier#add}. */
    public void add(long endOffset, Promise next) {
        promises.add(endOffset, next);
    }

    /** Called when a record has been read into the stamp. */
    public void onRecord(long ofRound) {
        round = ofRound;
        isPending = true;
    }

    /** Called when all records of the writer before an offset have been processed, and no later one has been read. */
    public Promise onEmpty(long offset) {
        isPending = false;
        promise = promises.at(offset);
        return promise;
    }

    /** A promise may have been made before the last record was written. */
    private boolean isPromiseNewer() {
        return !isPending && promise.frontier(round).compareTo(record.position()) >= 0;
    }

    @Override
    public long watermarkMs() {
        return Math.max(record.watermarkMs(), promise.time().watermarkMs());
    }

    @Override
    public boolean isIdle() {
        return promise.time().isIdle() && isPromiseNewer();
    }

    /** Returns a time that is not after any record that the writer holds. */
    public long heldMs() {
        if (isPending) {
            return record.heldMs();
        }

        return isPromiseNewer()
                ? promise.time().heldMs()
                : Math.min(promise.time().heldMs(), record.heldMs());
    }
}
