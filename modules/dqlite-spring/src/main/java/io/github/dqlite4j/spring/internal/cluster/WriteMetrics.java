package io.github.dqlite4j.spring.internal.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToLongFunction;

import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.DataUsage.Pages;
import io.github.dqlite4j.client.internal.NodeReport.LockUse;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.spring.internal.cluster.ProbeResult.Progress;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Metrics of the write lock, of replication and of the room for writes, from the
 * {@link ClusterMonitor}. Reading them sends no requests.
 */
public final class WriteMetrics implements MeterBinder {

	private final ClusterMonitor monitor;

	/**
	 * Create the meters for what a monitor knows.
	 */
	public WriteMetrics(ClusterMonitor monitor) {
		this.monitor = monitor;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		time(registry, "dqlite.cluster.stalled", "Time for which entries of the leader's log have waited in vain",
				Progress::stalled);
		time(registry, "dqlite.cluster.lock.age", "Time for which the present writer has held the write lock",
				Progress::lockAge);
		size(registry, "dqlite.cluster.data.size", "Size of the pages that all databases use",
				(data, database) -> data.used());
		size(registry, "dqlite.cluster.data.quota", "Size that the smallest node allows",
				(data, database) -> (data.quota() != 0) ? data.quota() : Double.NaN);
		size(registry, "dqlite.cluster.data.room", "Size by which the application's database can still grow",
				(data, database) -> (data.quota() != 0) ? data.room(database) : Double.NaN);
		size(registry, "dqlite.cluster.pages.disk", "Disk space that the leader's page file takes",
				pages(Pages::onDisk));
		size(registry, "dqlite.cluster.pages.cached", "Size of the pages in the leader's cache", pages(Pages::cached));
		size(registry, "dqlite.cluster.pages.scrubbed",
				"Size of the pages that the leader has verified since its start", pages(Pages::scrubbed));
		gauge("dqlite.cluster.pages.hits", pages(Pages::hits))
			.description("Pages that the leader has found in memory since its start")
			.register(registry);
		gauge("dqlite.cluster.pages.misses", pages(Pages::misses))
			.description("Pages that the leader has read from its page file since its start")
			.register(registry);
		MultiGauge lag = MultiGauge.builder("dqlite.cluster.members.lag")
			.description("Number of entries of the leader's log that a member lacks")
			.register(registry);
		this.monitor.afterEachProbe((result) -> {
			Progress progress = result.leader();
			if (progress != null) {
				lag.register(progress.lag().keySet().stream().<MultiGauge.Row<?>>map(this::lagOf).toList());
			}
			// a counter can't say "unknown", so it is absent while no node counts
			if (!result.locks().last().isEmpty()) {
				bindCounters(registry);
			}
		});
	}

	private void time(MeterRegistry registry, String name, String description, Function<Progress, Duration> value) {
		TimeGauge.builder(name, this.monitor, TimeUnit.MILLISECONDS, (cluster) -> {
			Progress progress = progress(cluster);
			return (progress != null) ? value.apply(progress).toMillis() : Double.NaN;
		}).description(description).register(registry);
	}

	private void size(MeterRegistry registry, String name, String description,
			ToDoubleBiFunction<DataUsage, DatabaseName> value) {
		gauge(name, value).description(description).baseUnit(BaseUnits.BYTES).register(registry);
	}

	private static ToDoubleBiFunction<DataUsage, DatabaseName> pages(ToLongFunction<Pages> value) {
		return (data, database) -> (data.pages() != null) ? value.applyAsLong(data.pages()) : Double.NaN;
	}

	private Gauge.Builder<ClusterMonitor> gauge(String name, ToDoubleBiFunction<DataUsage, DatabaseName> value) {
		return Gauge.builder(name, this.monitor, (cluster) -> {
			Progress progress = progress(cluster);
			return (progress != null && progress.data() != null)
					? value.applyAsDouble(progress.data(), progress.database()) : Double.NaN;
		});
	}

	private MultiGauge.Row<ClusterMonitor> lagOf(String member) {
		return MultiGauge.Row.of(Tags.of("member", member), this.monitor, (cluster) -> {
			Progress progress = progress(cluster);
			Map<String, Long> lag = (progress != null) ? progress.lag() : Map.of();
			Long entries = lag.get(member);
			return (entries != null) ? entries : Double.NaN;
		});
	}

	private void bindCounters(MeterRegistry registry) {
		if (registry.find("dqlite.cluster.lock.wait").meter() != null) {
			return;
		}
		FunctionTimer
			.builder("dqlite.cluster.lock.wait", this.monitor, (cluster) -> locks(cluster).waits(),
					(cluster) -> locks(cluster).waited().toMillis(), TimeUnit.MILLISECONDS)
			.description("Waits for a write lock on the leader")
			.register(registry);
		FunctionTimer
			.builder("dqlite.cluster.lock.hold", this.monitor, (cluster) -> locks(cluster).holds(),
					(cluster) -> locks(cluster).held().toMillis(), TimeUnit.MILLISECONDS)
			.description("Times for which a write lock was held")
			.register(registry);
		FunctionCounter.builder("dqlite.cluster.lock.timeouts", this.monitor, (cluster) -> locks(cluster).timeouts())
			.description("Number of waits on the leader that ended without the write lock")
			.register(registry);
	}

	private static @Nullable Progress progress(ClusterMonitor monitor) {
		ProbeResult result = monitor.probed();
		return (result != null) ? result.leader() : null;
	}

	private static LockUse locks(ClusterMonitor monitor) {
		ProbeResult result = monitor.probed();
		return (result != null) ? result.locks().total() : LockUse.NONE;
	}

}
