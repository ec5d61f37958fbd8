package org.example.library;

import org.springframework.scheduling.annotation.Scheduled;

/**
 * A scheduled method outside the packages of the application.
 */
public class Housekeeping {

	@Scheduled(initialDelayString = "1d")
	void tidyUp() {
	}

}
