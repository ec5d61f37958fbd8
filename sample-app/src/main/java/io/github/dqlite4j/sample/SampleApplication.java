package io.github.dqlite4j.sample;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * Manages employees and teams in an embedded dqlite node.
 */
@SpringBootApplication
public class SampleApplication {

	/**
	 * Run the application.
	 * @param args the command-line arguments
	 */
	public static void main(String[] args) {
		SpringApplication.run(SampleApplication.class, args);
	}

}
