package io.splashdam.perf.jars;

import io.splashdam.shell.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Reads the local repository and the mirror of Maven Central from the user's {@code .m2/settings.xml}. Encrypted
 * passwords and proxies are not supported.
 */
final class MavenSettings {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(env\\.)?([^}]+)}");

    private final Path home;
    private final Map<String, String> environment;
    private final @Nullable Element root;

    /** Reads the settings in a user's home directory. The file need not exist. */
    MavenSettings(Path home, Map<String, String> environment) {
        this.home = home;
        this.environment = environment;
        Path file = home.resolve(".m2/settings.xml");
        this.root = Files.isRegularFile(file) ? parse(file) : null;
    }

    private static Element parse(Path file) {
        try {
            var factory = DocumentBuilderFactory.newInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            // The default handler would also print the error.
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(file.toFile()).getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw CommandFailure.unreadable(file, e, "correct Maven's settings");
        }
    }

    Path localRepository() {
        String configured = root == null ? "" : text(root, "localRepository");
        return configured.isEmpty() ? home.resolve(".m2/repository") : Path.of(configured);
    }

    /** Returns the mirror of Maven Central, or else Maven Central. As in Maven, an exact match precedes patterns. */
    Repository central() {
        return elements("mirror").stream()
                .filter(mirror -> includesCentral(text(mirror, "mirrorOf")))
                .min(Comparator.comparing(mirror -> !text(mirror, "mirrorOf").equals("central")))
                .map(mirror -> Repository.at(text(mirror, "url"), credentials(text(mirror, "id"))))
                .orElseGet(() -> Repository.at(Repository.CENTRAL, null));
    }

    private static boolean includesCentral(String mirrorOf) {
        List<String> patterns = List.of(mirrorOf.split("\\s*,\\s*", -1));
        return !patterns.contains("!central")
                && (patterns.contains("central") || patterns.contains("*") || patterns.contains("external:*"));
    }

    private @Nullable String credentials(String serverId) {
        return elements("server").stream()
                .filter(server -> text(server, "id").equals(serverId))
                .filter(server -> !text(server, "username").isEmpty())
                .map(server -> text(server, "username") + ":" + text(server, "password"))
                .findFirst()
                .orElse(null);
    }

    private List<Element> elements(String name) {
        List<Element> elements = new ArrayList<>();
        if (root != null) {
            NodeList found = root.getElementsByTagName(name);
            for (int i = 0; i < found.getLength(); i++) {
                elements.add((Element) found.item(i));
            }
        }
        return elements;
    }

    private String text(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        String text =
                found.getLength() == 0 ? "" : found.item(0).getTextContent().strip();
        return VARIABLE.matcher(text).replaceAll(variable -> {
            String value = variable.group(1) != null
                    ? environment.get(variable.group(2))
                    : System.getProperty(variable.group(2));
            return Matcher.quoteReplacement(value == null ? variable.group() : value);
        });
    }
}
