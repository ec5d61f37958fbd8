package io.github.dqlite4j.libraries;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.spring.internal.libraries.SkipLockedStorageProvider;
import io.github.dqlite4j.testing.Awaiting;
import org.jobrunr.jobs.JobId;
import org.jobrunr.jobs.states.StateName;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.storage.StorageProvider;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

@LibraryTest({ "libraries=org.jobrunr", "jobrunr.background-job-server.enabled=true",
		"jobrunr.background-job-server.poll-interval-in-seconds=5" })
class JobRunrTests {

	@Autowired
	private JobScheduler scheduler;

	@Autowired
	private StorageProvider storage;

	@Test
	void takesJobsWithSkipLocked() {
		assertThat(this.storage).isInstanceOf(SkipLockedStorageProvider.class);
	}

	@Test
	void runsJob() throws InterruptedException {
		JobId id = this.scheduler.<Mail>enqueue((mail) -> mail.send("Ada"));
		assertThat(Mail.sent.poll(30, TimeUnit.SECONDS)).isEqualTo("Ada");
		Awaiting.until("the job has succeeded", () -> this.storage.getJobById(id).hasState(StateName.SUCCEEDED));
		assertThat(this.storage.getJobStats().getSucceeded()).isEqualTo(1);
	}

	@Configuration(proxyBeanMethods = false)
	@Import(Mail.class)
	static class MailConfiguration {

	}

	public static class Mail {

		static final BlockingQueue<String> sent = new LinkedBlockingQueue<>();

		public void send(String recipient) {
			sent.add(recipient);
		}

	}

}
