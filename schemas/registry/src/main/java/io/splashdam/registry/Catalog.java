package io.splashdam.registry;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/** Holds all subjects, schemas and settings. Only {@link #replay} changes it, and only before its {@link Replica} shares it. */
final class Catalog {
    /** The version number that stands for the last version of a subject. */
    static final int LATEST = -1;

    // The approximate sizes of the objects and map entries, without the texts that clients choose.
    private static final int ID_BYTES = 200;
    private static final int SCHEMA_BYTES = 200;
    private static final int REFERENCE_BYTES = 120;
    private static final int SUBJECT_BYTES = 350;

    private final Budget.Ledger memory;
    private TreePMap<String, TreePMap<Integer, Version>> subjects = TreePMap.empty();
    private TreePMap<Integer, Shared> schemas = TreePMap.empty();
    private TreePMap<String, Settings> settings = TreePMap.empty();

    /** These two outlive a permanent deletion, so that an id never stands for another schema. */
    private TreePMap<Integer, String> digests = TreePMap.empty();

    private TreePMap<String, Integer> ids = TreePMap.empty();
    private long highestId;
    private long revision;

    /** @param isDeleted true after a soft deletion, which hides the version but keeps its id readable */
    record Version(String subject, int number, Schema schema, boolean isDeleted, Owner owner) {
        @Override
        public String toString() {
            return "version " + number + " of " + subject;
        }
    }

    /** @param subjects has an element for each version with this schema */
    private record Shared(Schema schema, Owner owner, PVector<String> subjects) {
        Shared with(PVector<String> changed) {
            return new Shared(schema, owner, changed);
        }
    }

    Catalog(Budget budget) {
        memory = budget.newLedger();
    }

    /** Creates a copy that takes over the accounting of memory. The maps are persistent, so the copy shares their entries. */
    Catalog(Catalog original) {
        memory = original.memory;
        subjects = original.subjects;
        schemas = original.schemas;
        settings = original.settings;
        digests = original.digests;
        ids = original.ids;
        highestId = original.highestId;
        revision = original.revision;
    }

    /** Applies a record of the log. Returns false if it is ignored, because its writer had not seen all changes. */
    boolean replay(Change.Entry entry) {
        if (entry.revision() < revision) {
            return false;
        }
        // If records were lost by damage, each of them may have used an id.
        highestId += entry.revision() - revision;
        revision = entry.revision() + 1;
        switch (entry.change()) {
            case Change.Register register -> add(register, Owner.stored(entry.owner(), 0));
            case Change.Delete delete ->
                delete.versions().forEach(number -> delete(delete.subject(), number, delete.permanent()));
            case Change.Configure configure -> configure(configure.subject(), configure.settings());
        }
        return true;
    }

    private void add(Change.Register change, Owner owner) {
        memory.add(owner, growthBy(change));
        Schema schema = change.schema();
        String digest = schema.digest();
        digests = digests.containsKey(schema.id()) ? digests : digests.plus(schema.id(), digest);
        ids = ids.containsKey(digest) ? ids : ids.plus(digest, schema.id());
        highestId = Math.max(highestId, schema.id());
        Shared shared = schemas.getOrDefault(schema.id(), new Shared(schema, owner, TreePVector.empty()));
        schemas = schemas.plus(schema.id(), shared.with(shared.subjects.plus(change.subject())));
        put(new Version(change.subject(), change.version(), shared.schema, false, owner));
    }

    private void put(Version version) {
        subjects = subjects.plus(version.subject, of(version.subject).plus(version.number, version));
    }

    private void delete(String subject, int number, boolean isPermanent) {
        TreePMap<Integer, Version> versions = of(subject);
        Version version = versions.get(number);
        if (version == null) {
            return;
        }
        if (!isPermanent) {
            put(new Version(subject, number, version.schema, true, version.owner));
            return;
        }
        subjects = subjects.plus(subject, versions.minus(number));
        memory.add(version.owner, -bytesOf(subject));
        if (versions.size() == 1) {
            subjects = subjects.minus(subject);
            configure(subject, Settings.NONE);
        }
        Shared shared = Objects.requireNonNull(schemas.get(version.schema.id()));
        schemas = schemas.plus(version.schema.id(), shared.with(shared.subjects.minus(subject)));
        if (shared.subjects.size() == 1) {
            schemas = schemas.minus(version.schema.id());
            memory.add(shared.owner, -bytesOf(shared.schema));
        }
    }

    private void configure(String subject, Settings changed) {
        memory.add(Owner.NONE, growthBy(new Change.Configure(subject, changed)));
        settings = changed.equals(Settings.NONE) ? settings.minus(subject) : settings.plus(subject, changed);
    }

    /** Throws a {@link Refusal} unless the memory of a change fits into the share of its user. */
    void admit(Change change, Owner owner) {
        // An administrator must be able to leave the mode READONLY, in order to delete schemas.
        if (!change.subject().equals(Settings.GLOBAL)
                && !memory.budget().admit(owner, growthBy(change), change.subject())) {
            throw new Refusal(Refusal.NOT_PERMITTED, memory.budget().message());
        }
    }

    private long growthBy(Change change) {
        return switch (change) {
            case Change.Register register -> {
                Schema schema = register.schema();
                yield bytesOf(change.subject())
                        + (digests.containsKey(schema.id()) ? 0 : ID_BYTES)
                        + (schemas.containsKey(schema.id()) ? 0 : bytesOf(schema));
            }
            case Change.Configure configure ->
                (configure.settings().equals(Settings.NONE) ? 0 : bytesOf(change.subject()))
                        - (settings.containsKey(change.subject()) ? bytesOf(change.subject()) : 0);
            case Change.Delete _ -> 0;
        };
    }

    private static long bytesOf(String subject) {
        return SUBJECT_BYTES + textBytes(subject);
    }

    private static long bytesOf(Schema schema) {
        long bytes = SCHEMA_BYTES
                + textBytes(schema.text())
                + textBytes(Objects.toString(schema.metadata(), "") + Objects.toString(schema.ruleSet(), ""));
        for (Schema.Reference each : schema.references()) {
            bytes += REFERENCE_BYTES + textBytes(each.name()) + textBytes(each.subject());
        }
        return bytes;
    }

    private static long textBytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xff) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    /** Returns the number of changes so far. */
    long revision() {
        return revision;
    }

    /** Returns the names of all subjects in their order, also those that are soft-deleted. */
    Set<String> subjects() {
        return subjects.keySet();
    }

    /** Returns the versions of a subject, the oldest first. There are none if it is unknown. */
    List<Version> versions(String subject, boolean withDeleted) {
        return of(subject).values().stream()
                .filter(version -> withDeleted || !version.isDeleted)
                .toList();
    }

    /** Returns the versions of a subject, or throws a {@link Refusal} if there are none. */
    List<Version> requireVersions(String subject, boolean withDeleted) {
        List<Version> versions = versions(subject, withDeleted);
        if (versions.isEmpty()) {
            throw new Refusal(Refusal.UNKNOWN_SUBJECT, "Subject '" + subject + "' not found.");
        }
        return versions;
    }

    /** Returns a version, which may be {@link #LATEST}, or null. */
    @Nullable
    Version version(String subject, int number, boolean withDeleted) {
        Stream<Version> candidates = number == LATEST
                ? of(subject).descendingMap().values().stream()
                : Stream.ofNullable(of(subject).get(number));
        return candidates
                .filter(version -> withDeleted || !version.isDeleted)
                .findFirst()
                .orElse(null);
    }

    /** Returns a version, or throws a {@link Refusal}. */
    Version requireVersion(String subject, int number, boolean withDeleted) {
        Version version = version(subject, number, withDeleted);
        if (version == null) {
            requireVersions(subject, withDeleted);
            throw new Refusal(Refusal.UNKNOWN_VERSION, "Version " + number + " of '" + subject + "' not found.");
        }
        return version;
    }

    private TreePMap<Integer, Version> of(String subject) {
        return subjects.getOrDefault(subject, TreePMap.empty());
    }

    /** Returns the versions that refer to one of some versions. */
    Stream<Version> referrers(Collection<Version> targets, boolean withDeleted) {
        return subjects.values().stream()
                .flatMap(versions -> versions.values().stream())
                .filter(version -> (withDeleted || !version.isDeleted)
                        && !version.schema.references().isEmpty()
                        && targets.stream().anyMatch(target -> version.schema.refersTo(target.subject, target.number)));
    }

    @Nullable
    Schema schema(int id) {
        Shared shared = schemas.get(id);
        return shared == null ? null : shared.schema;
    }

    /** Returns the subjects that have a version with this id, also a soft-deleted one. */
    Stream<String> subjectsOf(int id) {
        Shared shared = schemas.get(id);
        return shared == null ? Stream.empty() : shared.subjects.stream().distinct();
    }

    /** Returns the id that a schema has or has had, and otherwise the next new one. */
    long idFor(Schema schema) {
        Integer known = ids.get(schema.digest());
        return known == null ? highestId + 1 : known;
    }

    /** Returns whether the id of a schema stands for another one, or has done so. */
    boolean isTaken(Schema schema) {
        Schema present = schema(schema.id());
        return present != null
                ? !present.hasContentOf(schema)
                : !digests.getOrDefault(schema.id(), schema.digest()).equals(schema.digest());
    }

    /** Returns what is set for a subject itself, or for {@link Settings#GLOBAL}. */
    Settings ownSettings(String subject) {
        return settings.getOrDefault(subject, Settings.NONE);
    }

    /** Returns the settings that apply to a subject. None of them is null. */
    Settings settings(String subject) {
        return ownSettings(subject).or(ownSettings(Settings.GLOBAL)).or(Settings.DEFAULTS);
    }

    /** Throws a {@link Refusal} in the mode READONLY. */
    void requireWritable(String subject) {
        if (settings(subject).mode() == Settings.Mode.READONLY) {
            String what = subject.equals(Settings.GLOBAL) ? "The registry" : "Subject '" + subject + "'";
            throw new Refusal(Refusal.NOT_PERMITTED, what + " is in the mode READONLY; set the mode READWRITE first.");
        }
    }
}
