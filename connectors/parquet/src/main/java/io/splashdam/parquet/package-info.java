/** Writes and reads the rows of files with Apache Parquet. A file belongs to the thread of its connector. */
@NullMarked
package io.splashdam.parquet;

import org.jspecify.annotations.NullMarked;
