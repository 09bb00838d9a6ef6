package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows which alerts a {@link Year} has to send: one for each order, when it first has a shop. An order that gets its shop in a
 * recalculation may lack its alert only if the results cannot be compared.
 */
final class ExpectedAlerts {
    private final List<String> expected = new ArrayList<>();

    private Set<String> processedIds = Set.of();
    private Set<String> lastSales = Set.of();

    /** The sales that have lost their shop. An order that is corrected meanwhile returns as another result, and gets another alert. */
    private final Set<String> withdrawn = new HashSet<>();

    /** True if the code of the alerts has changed, or their topic has lost records, since the last replay. */
    private boolean mayLackAlerts;

    void onIncomparableResults() {
        mayLackAlerts = true;
    }

    /** @param isComparable true if the topic has all results of the present code from now on */
    void onRun(Ledger ledger, List<String> sent, boolean isComparable) throws SQLException {
        Set<String> sales = Set.copyOf(ledger.sales());
        Set<String> lastIds = idsOf(lastSales);
        for (String sale : sales) {
            boolean isOptional = mayLackAlerts && processedIds.contains(idOf(sale));
            boolean isNew = !lastIds.contains(idOf(sale)) && !withdrawn.remove(sale);
            if (isNew && (!isOptional || sent.contains(sale))) {
                expected.add(sale);
            }
        }
        Set<String> ids = idsOf(sales);
        lastSales.stream().filter(sale -> !ids.contains(idOf(sale))).forEach(withdrawn::add);
        lastSales = sales;
        processedIds = idsOf(ledger.orders());
        mayLackAlerts &= !isComparable;
    }

    private static Set<String> idsOf(Collection<String> orders) {
        return orders.stream().map(ExpectedAlerts::idOf).collect(Collectors.toSet());
    }

    private static String idOf(String order) {
        return order.substring(0, order.indexOf(','));
    }

    void expect(List<String> sent) {
        assertThat(sent).as("alerts").containsExactlyInAnyOrderElementsOf(expected);
    }
}
