/** Shows a whole live service: a webhook, a table in PostgreSQL, an alert after a deadline, and a query. */
@NullMarked
package io.splashdam.samples.unpaid;

import org.jspecify.annotations.NullMarked;
