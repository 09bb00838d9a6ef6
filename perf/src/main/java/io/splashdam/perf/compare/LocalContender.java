package io.splashdam.perf.compare;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.cluster.Product;
import io.splashdam.perf.cluster.SplashdamProduct;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Report.Program;
import io.splashdam.perf.measure.ShownSettings;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts a new cluster of a product on this machine each time. Owned by one thread. */
public final class LocalContender implements Contender {
    private final Product product;
    private final int nodes;
    private final Workspace workspace;
    private String command = "";

    /** Creates a contender whose clusters have this number of nodes. */
    public LocalContender(Product product, int nodes, Workspace workspace) {
        this.product = product;
        this.nodes = nodes;
        this.workspace = workspace;
    }

    @Override
    public Program program() {
        return new Program(product.name(), command, ShownSettings.of(product.settings(nodes)));
    }

    @Override
    public boolean canStart() {
        return true;
    }

    @Override
    public Started start() throws IOException, InterruptedException {
        long beginNs = System.nanoTime();
        LocalCluster cluster = LocalCluster.format(product, nodes, workspace);
        long formatNs = System.nanoTime() - beginNs;
        try {
            long startNs = cluster.start();
            command = withoutLocalPaths(cluster.commandLine());
            var connect = workspace.connectTo(cluster.bootstrap(), Map.of());
            boolean isSplashdam = product instanceof SplashdamProduct;
            var side = new Side(product.name(), isSplashdam, connect, nodes, cluster, List.of(), Side.newTopicPrefix());
            return new Started(side, formatNs, startNs);
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
    }

    /** Shortens each path to its last name and hides secrets, because reports are passed on. */
    static String withoutLocalPaths(List<String> words) {
        List<String> shown = new ArrayList<>();
        for (String word : words) {
            if (!shown.isEmpty() && shown.getLast().equals("-cp")) {
                shown.add("<" + word.split(File.pathSeparator, -1).length + " jars>");
            } else if (!word.startsWith("-Dsplashdam.started")) {
                shown.add(ShownSettings.ofWord(word).replaceFirst("(^|=)/.*/", "$1…/"));
            }
        }
        return String.join(" ", shown);
    }
}
