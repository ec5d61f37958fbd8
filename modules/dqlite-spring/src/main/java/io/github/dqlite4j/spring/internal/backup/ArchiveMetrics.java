package io.github.dqlite4j.spring.internal.backup;

import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.spring.internal.node.ArchivingNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Meters of the archive, as the embedded node knows it.
 *
 * @param node the node
 */
public record ArchiveMetrics(ArchivingNode node) implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		TimeGauge
			.builder("dqlite.archive.lag", this.node, TimeUnit.MILLISECONDS, value((status) -> status.lag().toMillis()))
			.description("Age of the oldest commit that is not known to be in the archive")
			.register(registry);
		Gauge.builder("dqlite.archive.spool", this.node, value(ArchiveStatus::spoolBytes))
			.description("Size of the log that the node keeps for the archive")
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
		FunctionCounter.builder("dqlite.archive.gaps", this.node, value(ArchiveStatus::gaps))
			.description("Number of gaps that the node has recorded in the archive")
			.register(registry);
	}

	private static ToDoubleFunction<ArchivingNode> value(ToDoubleFunction<ArchiveStatus> field) {
		return (node) -> {
			ArchiveStatus status = node.archiveStatus();
			return (status != null) ? field.applyAsDouble(status) : Double.NaN;
		};
	}

}
