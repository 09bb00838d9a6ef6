package io.splashdam.console.overview;

import io.splashdam.console.diagram.Edge;
import io.splashdam.console.diagram.Layouts;
import io.splashdam.console.diagram.Layouts.Spot;
import io.splashdam.console.http.Permission;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.ConnectorState;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.snapshot.TopicState;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the diagram of who writes and reads which topic.
 *
 * @param omittedLinks the number of links with lower rates that are not drawn
 */
record Flow(int height, List<Box> boxes, List<Link> links, int omittedLinks) {
    static final int BOX_WIDTH = 10;
    static final int BOX_HEIGHT = 56;
    private static final int MAX_LINKS = 20;

    /** @param rate NaN except for a topic */
    record Box(
            String id, String kind, Subject subject, double rate, long lagMs, Finding.@Nullable Level level, Spot at) {}

    record Link(String from, String to, double rate, List<Spot> path) {}

    private record Party(String kind, Subject subject, long lagMs) {
        String id() {
            return kind + ":" + (subject.link().isEmpty() ? subject.name() : subject.link());
        }
    }

    private record Transfer(Party from, Party to, double rate) {
        Edge edge() {
            return new Edge(from.id(), to.id());
        }
    }

    static Flow of(Snapshot snapshot, List<Finding> findings, Predicate<Permission> isAllowed, Layouts layouts) {
        List<Transfer> all = transfers(snapshot, isAllowed);
        all.removeIf(each -> !isAllowed.test(each.from().subject().permission())
                || !isAllowed.test(each.to().subject().permission()));
        // Only the magnitude of a rate counts, so that the selection does not change each second.
        List<Transfer> shown = all.stream()
                .sorted(Comparator.comparingInt(each -> each.rate() > 0 ? -1 - (int) Math.log10(1 + each.rate()) : 0))
                .limit(MAX_LINKS)
                .sorted(Comparator.comparing(
                        each -> each.from().id() + each.to().id()))
                .toList();
        Map<String, Party> parties = new TreeMap<>();
        shown.forEach(each -> Stream.of(each.from(), each.to()).forEach(party -> parties.put(party.id(), party)));
        Layouts.Layout layout =
                layouts.of(parties.keySet(), shown.stream().map(Transfer::edge).toList());
        return new Flow(
                layout.height(),
                parties.values().stream()
                        .map(each -> new Box(
                                each.id(),
                                each.kind(),
                                each.subject(),
                                rateOf(snapshot, each),
                                each.lagMs(),
                                levelOf(each.subject(), findings),
                                layout.of(each.id())))
                        .toList(),
                shown.stream()
                        .map(each -> new Link(each.from().id(), each.to().id(), each.rate(), layout.of(each.edge())))
                        .toList(),
                all.size() - shown.size());
    }

    private static double rateOf(Snapshot snapshot, Party party) {
        TopicState topic = party.kind().equals("topic")
                ? snapshot.topics().get(party.subject().name())
                : null;
        return topic == null ? Double.NaN : topic.rate();
    }

    private static Finding.@Nullable Level levelOf(Subject subject, List<Finding> findings) {
        for (Finding finding : findings) {
            String link = finding.subject().link();
            if (link.equals(subject.link())
                    || link.startsWith(subject.link() + "?")
                    || link.equals(subject.link().replace("topics/", "errors/"))) {
                return finding.level();
            }
        }
        return null;
    }

    private static List<Transfer> transfers(Snapshot snapshot, Predicate<Permission> isAllowed) {
        List<Transfer> all = new ArrayList<>();
        snapshot.applications().values().forEach(application -> addApplication(application, all));
        for (ConnectorState connector : snapshot.connectors().values()) {
            Party party = new Party("connector", Subject.ofConnector(connector), connector.lagMs());
            List<String> topics = connector.report().topics();
            double rate = connector.rate() / topics.size();
            topics.forEach(name -> all.add(
                    connector.report().isSource()
                            ? new Transfer(party, topic(name), rate)
                            : new Transfer(topic(name), party, rate)));
        }
        for (Snapshot.Producer producer : snapshot.producers()) {
            if (isShown(snapshot, producer.topic()) && !isOfPipeline(snapshot, producer.clientId(), producer.topic())) {
                Subject subject = new Subject(
                        producer.clientId().isEmpty() ? "no client id" : producer.clientId(), "", Permission.CLUSTER);
                all.add(new Transfer(new Party("producer", subject, 0), topic(producer.topic()), producer.rate()));
            }
        }
        for (GroupState group : snapshot.groups().values()) {
            if ((group.hasMembers() || group.rate() > 0) && !snapshot.isOfPipeline(group.id())) {
                long lagMs = group.withTopics(topic -> isAllowed.test(Permission.ofTopic(topic)))
                        .lagMs();
                Party party = new Party("consumer", Subject.ofGroup(group.id()), lagMs);
                group.readings().stream()
                        .filter(each -> isShown(snapshot, each.topic()))
                        .forEach(each -> all.add(new Transfer(topic(each.topic()), party, each.rate())));
            }
        }
        return all;
    }

    private static void addApplication(ApplicationState application, List<Transfer> all) {
        Party party = new Party("application", Subject.ofApplication(application.id()), application.lagMs());
        for (Step step : application.steps().all()) {
            if (step.isInput()) {
                all.add(new Transfer(
                        topic(step.topic()), party, application.load(step).rate()));
            }
            if (step.isOutput()) {
                all.add(new Transfer(
                        party, topic(step.topic()), application.load(step).rate()));
            }
        }
    }

    /** The producers of applications and sources are drawn as those. */
    private static boolean isOfPipeline(Snapshot snapshot, String clientId, String topic) {
        return snapshot.applications().values().stream()
                        .anyMatch(each -> (clientId.contains(each.id()) || clientId.contains("-StreamThread-"))
                                && each.steps().all().stream()
                                        .anyMatch(step -> step.topic().equals(topic) && !step.isInput()))
                || snapshot.connectors().values().stream()
                        .anyMatch(each -> clientId.contains(
                                each.report().pipeline() + "-" + each.report().name()));
    }

    private static boolean isShown(Snapshot snapshot, String name) {
        TopicState topic = snapshot.topics().get(name);
        return topic != null && !topic.isInternal();
    }

    private static Party topic(String name) {
        return new Party("topic", Subject.ofTopic(name), 0);
    }
}
