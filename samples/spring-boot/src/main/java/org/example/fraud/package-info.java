/** A service of Spring Boot that finds fraud in the Avro topics of other teams. */
package org.example.fraud;
