package io.splashdam.registry;

import io.splashdam.registry.Catalog.Version;
import io.splashdam.registry.Change.Decision;
import java.util.List;

/** Decides about deletions. A version is first soft-deleted, and can then be deleted permanently. */
record Deletion(Catalog catalog, String subject, boolean isPermanent) {
    private static final String SOFT_FIRST = " must be deleted without permanent=true first.";
    private static final String SOFT_ALREADY = " is soft-deleted already; add permanent=true to remove it.";

    /** Responds with the numbers of the deleted versions. */
    Decision<List<Integer>> ofSubject() {
        List<Version> all = catalog.requireVersions(subject, true);
        List<Version> visible = catalog.versions(subject, false);
        if (isPermanent && !visible.isEmpty()) {
            throw new Refusal(Refusal.SUBJECT_NOT_SOFT_DELETED, "Subject '" + subject + "'" + SOFT_FIRST);
        }
        if (!isPermanent && visible.isEmpty()) {
            throw new Refusal(Refusal.SUBJECT_SOFT_DELETED, "Subject '" + subject + "'" + SOFT_ALREADY);
        }
        Change.Delete change = delete(isPermanent ? all : visible);
        return new Decision<>(change, change.versions());
    }

    /** Responds with the number of the deleted version. */
    Decision<Integer> ofVersion(int number) {
        Version version = catalog.requireVersion(subject, number, isPermanent || number != Catalog.LATEST);
        if (version.isDeleted() != isPermanent) {
            throw isPermanent
                    ? new Refusal(Refusal.VERSION_NOT_SOFT_DELETED, "The " + version + SOFT_FIRST)
                    : new Refusal(Refusal.VERSION_SOFT_DELETED, "The " + version + SOFT_ALREADY);
        }
        return new Decision<>(delete(List.of(version)), version.number());
    }

    /** The id of a soft-deleted version is still readable, so its references prevent a permanent deletion. */
    private Change.Delete delete(List<Version> versions) {
        catalog.requireWritable(subject);
        catalog.referrers(versions, isPermanent)
                .filter(referrer -> !versions.contains(referrer))
                .findFirst()
                .ifPresent(referrer -> {
                    throw new Refusal(
                            Refusal.REFERENCED,
                            "The " + referrer + " has a reference to '" + subject + "'; delete that version "
                                    + (isPermanent ? "permanently " : "") + "first.");
                });
        return new Change.Delete(subject, versions.stream().map(Version::number).toList(), isPermanent);
    }
}
