/** The two applications of the tutorial. {@code Clean} selects the earthquakes among the reports, and {@code Sums} counts them for each day. */
package org.example.quakes;
