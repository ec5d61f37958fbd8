package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.spring.boot.autoconfigure.internal.PropertyNames;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.StrayProperty;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Refuses to bind {@link DqliteProperties} while there is a {@link StrayProperty}. All
 * that opens a file or a connection needs those properties, and so comes later.
 * <p>
 * Boot's {@code ignoreUnknownFields = false} is not enough: it skips environment
 * variables and system properties, and its report shows the values.
 */
final class StrayPropertiesCheck extends AbstractBindHandler {

	StrayPropertiesCheck(BindHandler parent) {
		super(parent);
	}

	@Override
	public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
		if (DqliteProperties.class.isAssignableFrom(target.getType().toClass())) {
			List<StrayProperty> strays = StrayProperty.findAll(context.getSources(),
					PropertyNames.of(DqliteProperties.PREFIX, DqliteProperties.class));
			if (!strays.isEmpty()) {
				throw new DqliteConfigurationException(
						strays.stream()
							.map(StrayProperty::describe)
							.collect(Collectors.joining(System.lineSeparator())),
						"Correct the name, or remove the setting. All properties are in docs/properties.md.");
			}
		}
		return super.onStart(name, target, context);
	}

}
