package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.read.Fingerprint;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Provides a consistent view of a log that can be rotated at any moment, by optimistic validation.
 *
 * <pre>
 *   fingerprint of the active file ─► listing ─► the caller examines and opens files ─► same listing? same fingerprint?
 * </pre>
 *
 * The fingerprint is taken before the listing. The listing therefore includes all lines that were written before those
 * that the fingerprint covers.
 */
final class LogView implements AutoCloseable {
    private final LogOptions tail;
    private final LogPositions positions;
    private final LogListing listing;
    private final @Nullable Fingerprint activeContent;
    private final List<TextFile> opened = new ArrayList<>();

    /**
     * Creates a view.
     *
     * @throws RetriableFailure if the log was rotated during the call
     */
    LogView(LogOptions tail, LogPositions positions) throws IOException {
        this.tail = tail;
        this.positions = positions;
        LogFile active = LogFile.at(tail.path().toAbsolutePath());
        this.activeContent = active == null ? null : sample(active);
        this.listing = RotatedLogFiles.list(tail, positions);
        check(active == null ? listing.active() == null : active.isSameFile(listing.active()));
    }

    private static @Nullable Fingerprint sample(LogFile active) throws IOException {
        try (TextFile content = active.open()) {
            return Fingerprint.sample(content);
        } catch (TextFile.Unreadable e) {
            if (active.size() > 0) {
                throw e;
            }
            return null;
        }
    }

    LogListing listing() {
        return listing;
    }

    boolean isActiveReadable() {
        return activeContent != null;
    }

    /** Returns what the active file contained before the listing. */
    Fingerprint activeContent() {
        return activeContent == null ? Fingerprint.EMPTY : activeContent;
    }

    /** Opens a file of the listing. It is closed with this view, unless {@link #validate} succeeds. */
    TextFile open(LogFile file) throws IOException {
        TextFile content = file.open();
        opened.add(content);
        return content;
    }

    /**
     * Confirms everything that was concluded from this view. The caller then owns the opened files.
     *
     * @throws RetriableFailure if the log has been rotated since the view
     */
    void validate() throws IOException {
        check(listing.hasSameFiles(RotatedLogFiles.list(tail, positions)));
        LogFile active = listing.active();
        if (active != null && activeContent().length() > 0) {
            try (TextFile content = active.open()) {
                check(activeContent().isBeginningOf(content));
            }
        }
        opened.clear();
    }

    private void check(boolean isUnchanged) throws RetriableFailure {
        if (!isUnchanged) {
            throw new RetriableFailure(tail.path() + " is being rotated", null);
        }
    }

    @Override
    public void close() throws IOException {
        for (TextFile content : opened) {
            content.close();
        }
    }
}
