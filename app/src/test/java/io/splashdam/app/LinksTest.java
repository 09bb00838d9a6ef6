package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the links of all Markdown files, and the pages that messages and comments name. */
class LinksTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path DOCS = ROOT.resolve("docs");

    /** The links in {@code root} are relative to the unpacked archive. */
    private static final Set<String> SKIPPED = Set.of("target", "node_modules", ".git", "released", "root");

    private static final List<Path> FILES = filesIn(ROOT.toFile()).toList();

    private record Link(Path page, Path target, String anchor) {
        static Link of(Path page, Path base, String address) {
            String[] parts = (address + "#").split("#", -1);
            return new Link(
                    page, parts[0].isEmpty() ? page : base.resolve(parts[0]).normalize(), parts[1]);
        }

        boolean isBroken() {
            return !Files.exists(target)
                    || (!anchor.isEmpty() && anchors(target).noneMatch(anchor::equals));
        }
    }

    @Test
    void linksLeadToFilesAndHeadings() {
        assertThat(files(".*\\.md").flatMap(LinksTest::links))
                .isNotEmpty()
                .filteredOn(Link::isBroken)
                .isEmpty();
    }

    @Test
    void pagesThatTheCodeNamesExist() {
        Stream<Link> named = files("bin/.*|.*\\.(java|c?js|xml|properties|service|ya?ml)")
                .flatMap(file ->
                        find("(docs/[\\w/-]+\\.md(#[\\w-]+)?)", read(file)).map(page -> Link.of(file, ROOT, page)));

        assertThat(named).isNotEmpty().filteredOn(Link::isBroken).isEmpty();
    }

    @Test
    void usersNeedNoDesignNoteAndNoReadmeOfAModule() {
        List<Path> pages = files("README.md|docs/(start|guides|operating|reference)/.*\\.md")
                .toList();

        assertThat(pages)
                .filteredOn(page -> prose(page).contains("internals/design"))
                .isEmpty();
        assertThat(pages.stream().flatMap(LinksTest::links))
                .filteredOn(link -> link.target.endsWith("README.md")
                        && !link.target.startsWith(DOCS)
                        && !link.target.equals(ROOT.resolve("README.md")))
                .isEmpty();
    }

    @Test
    void eachPageIsInAnIndex() {
        List<Path> listed = files("docs/.*README.md")
                .flatMap(LinksTest::links)
                .map(Link::target)
                .toList();

        assertThat(files("docs/.*/.*\\.md"))
                .filteredOn(page -> !listed.contains(page))
                .isEmpty();
    }

    private static Stream<Link> links(Path page) {
        return find("]\\(([^):\\s]+)\\)", prose(page)).map(address -> Link.of(page, page.getParent(), address));
    }

    /** Returns the anchors that GitHub gives the headings. */
    private static Stream<String> anchors(Path page) {
        return find("(?m)^#+ (.*)", prose(page))
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'));
    }

    private static String prose(Path page) {
        return read(page).replaceAll("(?ms)^```.*?^```", "");
    }

    private static Stream<String> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }

    private static Stream<Path> files(String regex) {
        return FILES.stream()
                .filter(file ->
                        ROOT.relativize(file).toString().replace('\\', '/').matches(regex));
    }

    private static Stream<Path> filesIn(File folder) {
        return Stream.of(folder.listFiles())
                .filter(file -> !SKIPPED.contains(file.getName()))
                .flatMap(file -> file.isDirectory() ? filesIn(file) : Stream.of(file.toPath()));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }
}
