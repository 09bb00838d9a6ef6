package io.splashdam.broker.metrics;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;

/**
 * Provides the use, the limit and the refusals of each kind of state that clients create.
 *
 * @param update counts the state that is only counted on demand
 */
public record LimitMetrics(Budgets budgets, Runnable update) implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        update.run();
        for (Budget budget : budgets.all()) {
            page.bound(budget.setting(), budget.used(), budget.limit());
            page.counter(
                            "splashdam_bound_refusals_total",
                            "Refusals of state because of a limit or a user's share of it.")
                    .add(budget.refusals(), "bound", budget.setting());
        }
    }
}
