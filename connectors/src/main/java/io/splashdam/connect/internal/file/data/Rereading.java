package io.splashdam.connect.internal.file.data;

import java.io.IOException;

/**
 * Says that the files of a feed are being read again. It is stored as {@code LAST FIRST_UNREAD NEEDS_IDS}. Immutable.
 *
 * @param lastReading the number of the latest reading from before; the new readings replace records of these
 * @param firstUnread the number of the first new reading whose file had unread lines
 * @param needsIds true if the files hold records that only their ids can find
 */
record Rereading(long lastReading, long firstUnread, boolean needsIds) {
    static Rereading parse(String text) throws IOException {
        if (!text.matches("\\d+ \\d+ (true|false)")) {
            throw FilePosition.unknownFormat(text, new IllegalArgumentException("Expected a new reading"));
        }
        String[] words = text.split(" ", -1);
        return new Rereading(Long.parseLong(words[0]), Long.parseLong(words[1]), Boolean.parseBoolean(words[2]));
    }

    @Override
    public String toString() {
        return lastReading + " " + firstUnread + " " + needsIds;
    }
}
