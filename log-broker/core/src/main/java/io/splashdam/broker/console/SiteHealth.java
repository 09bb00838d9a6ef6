package io.splashdam.broker.console;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds one look at the broker and the components of a site.
 *
 * @param sections the pipelines with problems, the applications and the connectors, each by name. No section is empty
 */
public record SiteHealth(@Nullable Health broker, Map<String, Map<String, Health>> sections, List<PauseReport> pauses) {
    /** Returns the present condition of a site. */
    public static SiteHealth of(Site site) {
        Map<String, Health> pipelines = new LinkedHashMap<>();
        site.pipelines().forEach((id, condition) -> pipelines.put(id, condition.get()));
        pipelines.values().removeIf(health -> health.problems().isEmpty());

        Map<String, Map<String, Health>> sections = new LinkedHashMap<>();
        sections.put("pipelines", pipelines);
        sections.put("applications", byName(site.applications()));
        sections.put("connectors", byName(site.connectors()));
        sections.values().removeIf(Map::isEmpty);
        return new SiteHealth(
                site.brokerHealth(),
                sections,
                site.pauseControls().stream()
                        .flatMap(control -> control.pauses().stream())
                        .toList());
    }

    private static Map<String, Health> byName(List<? extends Component> components) {
        Map<String, Health> byName = new LinkedHashMap<>();
        components.forEach(component -> byName.put(component.name(), component.health()));
        return byName;
    }

    /** Returns true if only a restart helps. */
    public boolean isFailed() {
        return all().anyMatch(Health::isFailed);
    }

    /** Returns true if all requests can be served. */
    public boolean isReady() {
        return all().findAny().isPresent() && all().allMatch(Health::isReady);
    }

    /** Returns true if a part is paused, or a component needs attention. */
    public boolean hasProblems() {
        return !pauses.isEmpty()
                || components().anyMatch(health -> !health.problems().isEmpty());
    }

    private Stream<Health> all() {
        return Stream.concat(Stream.ofNullable(broker), components());
    }

    private Stream<Health> components() {
        return sections.values().stream().flatMap(section -> section.values().stream());
    }
}
