package io.github.dqlite4j.sample.heartbeat;

import java.util.UUID;

import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Stores the numbered writes of an open page, and counts them. The page knows which were
 * acknowledged, so that knowledge survives any instance.
 */
@Profile("cluster")
@RestController
@RequestMapping("/api/heartbeats/{writer}")
class HeartbeatController {

	private final JdbcClient jdbc;

	HeartbeatController(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Store a write. The client chooses the key, so it can send the request again if this
	 * instance is killed before it answers.
	 */
	@PutMapping("/{number}")
	Written write(@PathVariable UUID writer, @PathVariable long number) {
		int rows = this.jdbc.sql("insert into heartbeat (writer, number) values (?, ?) on conflict do nothing")
			.params(writer, number)
			.update();
		return new Written(rows == 0);
	}

	@GetMapping
	Count count(@PathVariable UUID writer, @RequestParam long upTo) {
		return new Count(this.jdbc.sql("select count(*) from heartbeat where writer = ? and number between 1 and ?")
			.params(writer, upTo)
			.query(Long.class)
			.single());
	}

	record Written(boolean alreadyStored) {
	}

	record Count(long stored) {
	}

}
