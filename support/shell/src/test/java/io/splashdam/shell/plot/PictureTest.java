package io.splashdam.shell.plot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.splashdam.shell.plot.BarChart.Bar;
import io.splashdam.shell.plot.BarChart.Row;
import io.splashdam.shell.plot.BarChart.Scaling;
import io.splashdam.shell.plot.Series.Point;
import java.io.StringReader;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class PictureTest {
    @Test
    void ticksAreRoundAndEncloseTheValues() {
        assertThat(labels(Axis.linear(""), 130, 2700))
                .containsExactly("0", "500", "1 k", "1.5 k", "2 k", "2.5 k", "3 k");
        assertThat(labels(Axis.linear(""), 0.1, 0.3)).endsWith("0.25", "0.3");
        assertThat(labels(Axis.linear(""), 0, 0)).startsWith("0").endsWith("1");
        assertThat(labels(Axis.logarithmic(""), 1, 5000)).containsExactly("1", "10", "100", "1 k", "10 k");
        assertThat(labels(Axis.logarithmic(""), 0.3, 4)).containsExactly("0.2", "0.5", "1", "2", "5");
        assertThat(labels(Axis.logarithmic(""), 5, 5)).containsExactly("5", "10");
        assertThat(labels(Axis.percentile(), 50, 99.99)).containsExactly("50", "90", "99", "99.9", "99.99");
    }

    @Test
    void eachNineOfAPercentileHasTheSameLength() {
        Ticks ticks =
                Ticks.enclosing(Axis.percentile(), DoubleStream.of(0, 99.9).summaryStatistics());

        assertThat(ticks.fraction(90)).isCloseTo(1 / 3.0, within(1e-9));
        assertThat(ticks.fraction(99)).isCloseTo(2 / 3.0, within(1e-9));
    }

    @Test
    void numbersHaveThreeDigitsAndAPrefix() {
        assertThat(DoubleStream.of(0, 0.01234, 999.6, 1_275_000, -20_000).mapToObj(Numbers::brief))
                .containsExactly("0", "0.0123", "1 k", "1.28 M", "-20 k");
    }

    @Test
    void aLineIsInterruptedWhereAnAxisCannotShowAValue() throws Exception {
        Series line = new Series(
                "a",
                List.of(new Point(1, 1), new Point(2, 2), new Point(3, 0), new Point(4, Double.NaN), new Point(5, 9)));
        Picture picture = Picture.of(new LineChart("t", Axis.linear("x"), Axis.logarithmic("y"), List.of(line)));

        assertThat(elements(picture, "polyline")).hasSize(2);
        assertThat(elements(picture, "circle")).hasSize(3);
        assertThat(picture.toSvg()).doesNotContain("NaN", "Infinity");
    }

    @Test
    void barsAreProportionalAndLabelled() throws Exception {
        List<Row> rows = List.of(
                new Row("first", List.of(new Bar(4000, 3000, 5000), Bar.of(1000))),
                new Row("second", List.of(Bar.of(2000), Bar.MISSING)));
        Picture picture = Picture.of(new BarChart("t", List.of("a", "b"), rows, Scaling.SHARED));

        List<Double> widths = elements(picture, "rect").stream()
                .filter(bar -> bar.getAttribute("height").equals("14.0"))
                .map(bar -> Double.valueOf(bar.getAttribute("width")))
                .toList();
        assertThat(widths).hasSize(3);
        assertThat(widths.get(0)).isCloseTo(4 * widths.get(1), within(0.5)).isCloseTo(2 * widths.get(2), within(0.5));
        assertThat(elements(picture, "text"))
                .extracting(Element::getTextContent)
                .contains("4 k (3 k – 5 k)", "1 k", "not measured");
    }

    @Test
    void textsAreEscapedAndEmptyChartsAreDrawn() throws Exception {
        Chart empty = new LineChart("<b> & 100%", Axis.percentile(), Axis.logarithmic("y"), List.of());
        Picture picture = Picture.of("a < b", 2, List.of(empty, empty, empty));

        assertThat(elements(picture, "title").get(0).getTextContent()).isEqualTo("a < b");
        assertThat(elements(picture, "g"))
                .hasSize(3)
                .allMatch(g -> g.getTextContent().contains("<b> & 100%"));
    }

    private static List<String> labels(Axis axis, double min, double max) {
        Ticks ticks = Ticks.enclosing(axis, DoubleStream.of(min, max).summaryStatistics());
        return ticks.values().stream().map(ticks::label).toList();
    }

    private static List<Element> elements(Picture picture, String name) throws Exception {
        NodeList nodes = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(picture.toSvg())))
                .getElementsByTagName(name);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(index -> (Element) nodes.item(index))
                .toList();
    }
}
