package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if versions are enabled. Reads the property as it is bound, whereas Boot's
 * conditions take neither "true" with a space after it nor "yes".
 */
final class OnVersionsEnabledCondition extends SpringBootCondition {

	private static final String ENABLED = DqliteProperties.PREFIX + ".versions.enabled";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean enabled = Binder.get(context.getEnvironment()).bind(ENABLED, Boolean.class).orElseGet(() -> false);
		return new ConditionOutcome(enabled, ENABLED + " is " + enabled);
	}

}
