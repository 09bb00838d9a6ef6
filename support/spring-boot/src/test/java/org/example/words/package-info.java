/** A Spring Boot application that counts words, with a broker and a topology in its own process. */
package org.example.words;
