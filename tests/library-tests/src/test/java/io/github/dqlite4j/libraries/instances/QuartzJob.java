package io.github.dqlite4j.libraries.instances;

import org.quartz.Job;
import org.quartz.JobExecutionContext;
import org.quartz.SimpleTrigger;

/**
 * A Quartz job that runs on one instance at a time.
 */
class QuartzJob implements Job {

	private final Runs runs;

	QuartzJob(Runs runs) {
		this.runs = runs;
	}

	@Override
	public void execute(JobExecutionContext context) {
		this.runs.add("quartz", ((SimpleTrigger) context.getTrigger()).getTimesTriggered() - 1);
	}

}
