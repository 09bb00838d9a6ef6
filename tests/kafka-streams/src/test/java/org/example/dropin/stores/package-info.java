/** Programs that use stores of their own and the mock contexts. They are compiled against Apache's jars. */
package org.example.dropin.stores;
