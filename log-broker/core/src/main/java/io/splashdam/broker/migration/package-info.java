/**
 * Brings a data directory of an earlier format to the present one, so that all other packages know only the present
 * format. Runs on the thread that starts the node, while the directory is locked.
 *
 * <pre>
 *  container        from  what differs
 *  data directory   2     only the number: format 3 may contain share groups
 *  backup           1     nothing: format 2 may store a segment in several files. A backup is never changed
 * </pre>
 */
@NullMarked
package io.splashdam.broker.migration;

import org.jspecify.annotations.NullMarked;
