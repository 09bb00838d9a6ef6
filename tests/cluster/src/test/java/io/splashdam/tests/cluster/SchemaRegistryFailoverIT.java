package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three nodes receive registrations while they are killed and stopped. */
class SchemaRegistryFailoverIT extends ClusterFixture {
    private static final int REGISTRATIONS = 1_000;
    private static final int FAULTS = 4;
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final List<String> urls = new ArrayList<>();
    private final Map<Integer, String> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger retries = new AtomicInteger();
    private final ExecutorService clients = Executors.newFixedThreadPool(24);

    @AfterEach
    void stopClients() {
        clients.shutdownNow();
    }

    @Test
    void everyAcknowledgedIdIsUniqueAndKnownOnEveryNode() throws Exception {
        startNodes();
        // The permits spread the registrations over the faults.
        var permits = new Semaphore(0);
        List<Future<?>> results = new ArrayList<>();
        for (int i = 0; i < REGISTRATIONS; i++) {
            String field = "f" + i + "x";
            String subject = "s" + i % 50;
            results.add(clients.submit(() -> {
                permits.acquire();
                return registerAndCheck(subject, field);
            }));
        }
        var random = new Random(SEED);
        int share = REGISTRATIONS / FAULTS;
        for (int fault = 0; fault < FAULTS; fault++) {
            permits.release(share);
            awaitAcknowledged(fault * share + 20 + random.nextInt(share / 2), results);
            int leader = cluster.partitions("__schemas").get(0).leaderId.orElseThrow();
            NodeProcess victim = cluster.node(fault == 1 ? leader % 3 + 1 : leader);
            if (fault == 2) {
                victim.stop();
            } else {
                victim.kill().join();
            }
            awaitAcknowledged(Math.min(acknowledged.size() + 40, (fault + 1) * share), results);
            cluster.start();
        }
        awaitAcknowledged(REGISTRATIONS, results);
        for (Future<?> result : results) {
            result.get();
        }

        assertThat(cluster.partitions("__schemas").get(0).replicaIds).hasSize(3);
        assertThat(acknowledged.keySet()).allMatch(id -> id <= REGISTRATIONS);
        cluster.killAll();
        cluster.start();
        List<String> contents = new ArrayList<>();
        for (String url : urls) {
            contents.add(send(url + "/schemas", null).body());
        }
        assertThat(contents).containsOnly(contents.get(0));
        assertThat(contents.get(0).split("\"id\":", -1)).hasSize(REGISTRATIONS + 1);
        acknowledged.forEach(
                (id, field) -> assertThat(contents.get(0)).contains("\"id\":" + id + "," + schemaOf(field)));
        System.out.printf(
                "%d registrations, %d retries, %s records in the log%n",
                REGISTRATIONS,
                retries.get(),
                output("consume --topic __schemas --from-beginning --exit-at-end")
                        .lines()
                        .count());
    }

    @Test
    void withoutItsLogANodeServesKnownIdsAndNeverSaysThatOneIsUnknown() throws Exception {
        startNodes();
        int id = registerAndCheck("s", "a");
        int leader = cluster.partitions("__schemas").get(0).leaderId.orElseThrow();
        int survivor = leader % 3 + 1;
        String url = urls.get(survivor - 1);
        assertThat(send(url + "/schemas/ids/" + (id + 1), null).statusCode()).isEqualTo(404);
        cluster.node(leader).kill().join();
        cluster.node(survivor % 3 + 1).kill().join();

        assertThat(send(url + "/schemas/ids/" + id, null).statusCode()).isEqualTo(200);
        assertThat(send(url + "/schemas/ids/" + (id + 1), null).statusCode()).isEqualTo(503);
    }

    private void startNodes() throws Exception {
        for (int i = 0; i < 3; i++) {
            String address = FreePorts.nextAddress();
            urls.add("http://" + address);
            cluster.add(1, Product.SPLASHDAM, Roles.BOTH, "schemas.listener=" + address);
        }
        cluster.start();
    }

    private void awaitAcknowledged(int count, List<Future<?>> results) {
        Eventually.holds(count + " registrations", () -> {
            for (Future<?> result : results) {
                try {
                    if (result.isDone()) {
                        result.get();
                    }
                } catch (ExecutionException e) {
                    throw new IllegalStateException(e.getCause());
                }
            }
            assertThat(acknowledged.size()).isGreaterThanOrEqualTo(count);
        });
    }

    private int registerAndCheck(String subject, String field) throws InterruptedException {
        HttpResponse<String> response = null;
        while (response == null) {
            String url = urls.get(ThreadLocalRandom.current().nextInt(urls.size()));
            response = attempt(url + "/subjects/" + subject + "/versions", "{" + schemaOf(field) + "}");
            retries.addAndGet(response == null ? 1 : 0);
        }
        int id = Integer.parseInt(response.body().replaceAll("\\D", ""));
        for (String url : urls) {
            HttpResponse<String> known = attempt(url + "/schemas/ids/" + id, null);
            assertThat(known == null || known.body().equals("{" + schemaOf(field) + "}"))
                    .isTrue();
        }
        assertThat(acknowledged.putIfAbsent(id, field))
                .as("another schema with id %d", id)
                .isNull();
        return id;
    }

    private static String schemaOf(String field) {
        String schema = "{'type':'record','name':'R','fields':[{'name':'" + field + "','type':'int','default':0}]}";
        return "\"schema\":\"" + schema.replace("'", "\\\"") + "\"";
    }

    /** Returns null if the node is down, or asks for a retry. Every other response must be a success. */
    private static HttpResponse<String> attempt(String url, String body) throws InterruptedException {
        try {
            HttpResponse<String> response = send(url, body);
            assertThat(response.statusCode()).as("%s: %s", url, response.body()).isIn(200, 503);
            return response.statusCode() == 200 ? response : null;
        } catch (IOException down) {
            return null;
        }
    }

    private static HttpResponse<String> send(String url, String body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofMinutes(1));
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
