package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Analyzes a {@link DqliteConfigurationException}. Comes before Boot's analyzer of the
 * binding that it may have ended.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class DqliteConfigurationFailureAnalyzer extends AbstractFailureAnalyzer<DqliteConfigurationException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, DqliteConfigurationException cause) {
		return new FailureAnalysis(cause.problem(), cause.remedy(), cause);
	}

}
