package io.splashdam.samples.newsfeed;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Texts by the ids of their posts, so that posts can be added and removed again. */
record Posts(SortedMap<String, String> texts) {
    static Posts of(String id, NewsFeed.Event event) {
        return new Posts(new TreeMap<>(Map.of(id, event.author() + ": " + event.text())));
    }

    Posts with(Posts more) {
        var all = new TreeMap<>(texts);
        all.putAll(more.texts);
        return new Posts(all);
    }

    Posts without(Posts gone) {
        var left = new TreeMap<>(texts);
        left.keySet().removeAll(gone.texts.keySet());
        return new Posts(left);
    }
}
