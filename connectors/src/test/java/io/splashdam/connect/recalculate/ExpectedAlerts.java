package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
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
    private final Set<String> soldIds = new HashSet<>();
    private Set<String> processedIds = Set.of();

    /** True if the code of the alerts has changed, or their topic has lost records, since the last replay. */
    private boolean mayLackAlerts;

    void onIncomparableResults() {
        mayLackAlerts = true;
    }

    /** @param isComparable true if the topic has all results of the present code from now on */
    void onRun(Ledger ledger, List<String> sent, boolean isComparable) throws SQLException {
        for (String sale : ledger.sales()) {
            boolean isOptional = mayLackAlerts && processedIds.contains(idOf(sale));
            if (soldIds.add(idOf(sale)) && (!isOptional || sent.contains(sale))) {
                expected.add(sale);
            }
        }
        processedIds = ledger.orders().stream().map(ExpectedAlerts::idOf).collect(Collectors.toSet());
        mayLackAlerts &= !isComparable;
    }

    private static String idOf(String order) {
        return order.substring(0, order.indexOf(','));
    }

    void expect(List<String> sent) {
        assertThat(sent).as("alerts").containsExactlyInAnyOrderElementsOf(expected);
    }
}
