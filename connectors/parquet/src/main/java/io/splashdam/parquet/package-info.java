/** Writes the rows of the file sink with Apache Parquet. A file belongs to the thread of its sink. */
@NullMarked
package io.splashdam.parquet;

import org.jspecify.annotations.NullMarked;
