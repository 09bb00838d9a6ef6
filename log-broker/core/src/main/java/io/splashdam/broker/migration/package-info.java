/**
 * Brings data of an earlier format to the present one, so that all other packages know only the present format. The
 * classes have no state. A directory is migrated by the thread that starts the node, while the directory is locked.
 *
 * <pre>
 *  container        from  what differs
 *  data directory   2     only the number: format 3 may contain share groups
 *  backup           1     nothing: format 2 may store a segment in several files. A backup is never changed
 *  dead letters           the name of a header, which is translated when it is read
 * </pre>
 */
@NullMarked
package io.splashdam.broker.migration;

import org.jspecify.annotations.NullMarked;
