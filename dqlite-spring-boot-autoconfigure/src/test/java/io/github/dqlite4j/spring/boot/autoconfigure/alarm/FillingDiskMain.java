package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.testing.Awaiting;
import org.springframework.boot.health.contributor.Status;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application that fills the small disk of its node and checks the alarms on the way.
 */
public final class FillingDiskMain {

	static final String DONE = "both alarms have fired";

	private static final byte[] MEBIBYTE = new byte[1024 * 1024];

	private FillingDiskMain() {
	}

	public static void main(String[] args) {
		Alarm disk = Alarm.named("DqliteLowDiskSpace");
		Alarm stopped = Alarm.named("DqliteFullDisk");
		disk.names("< 0.2 * dqlite_node_disk_total_bytes");
		Path filler = Path.of(args[0], "filler");
		Path reserve = Path.of(args[0], "data", DiskReserve.NAME);
		Monitored.application("node.data-dir=" + Path.of(args[0], "data")).run((application) -> {
			Monitored.jdbc(application).execute("CREATE TABLE note (text TEXT)");
			double total = Monitored.gauge(application, "dqlite.node.disk.total");
			assertThat(total).isEqualTo(400.0 * MEBIBYTE.length);
			assertThat(disk.value(application)).isGreaterThan(total / 5);
			assertThat(stopped.fires(application)).isFalse();
			try (OutputStream output = Files.newOutputStream(filler)) {
				while (disk.value(application) >= total / 5) {
					output.write(MEBIBYTE);
				}
				// the first alarm comes in time
				Monitored.jdbc(application).update("INSERT INTO note VALUES ('still running')");
				// the node may free files of its own in between
				Awaiting.until("the node gives up its reserve", () -> {
					long beyondTheLimit = (long) disk.value(application) / MEBIBYTE.length - 30;
					for (long i = 0; i < beyondTheLimit && Files.exists(reserve); i++) {
						output.write(MEBIBYTE);
					}
					return !Files.exists(reserve);
				});
			}
			Monitored.awaitHealth(application, Status.DOWN, "does not respond");
			assertThat(stopped.fires(application)).as("with the reserve deleted").isTrue();
			Files.delete(filler);
			Monitored.awaitHealth(application, Status.UP, "");
			stopped.awaitSilence(application);
		});
		System.out.println(DONE);
	}

}
