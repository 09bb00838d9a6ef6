/** Programs that are compiled against Apache's jars, and that the tests run with both libraries. */
package org.example.dropin;
