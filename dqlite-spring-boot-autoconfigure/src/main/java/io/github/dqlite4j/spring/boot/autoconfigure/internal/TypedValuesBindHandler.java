package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.internal.SettingText;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.util.unit.DataSize;

/**
 * Removes spaces around the texts below a prefix, and extra commas from lists. All other
 * values are Boot's to read: if it refuses a time or a size, this handler says what to
 * write.
 */
public final class TypedValuesBindHandler extends AbstractBindHandler {

	/**
	 * The last elements of the properties that are paths.
	 */
	private static final List<String> PATHS = List.of("datadir", "directory", "library");

	private static final Map<Class<?>, String> REMEDIES = Map.of(Duration.class,
			"is not a time. Write it without spaces, such as 500ms, 5s, 2m, 1h, 7d or PT5S.", DataSize.class,
			"is not a size. Write a whole number with B, KB, MB, GB or TB in capitals, such as 64MB.");

	private final ConfigurationPropertyName prefix;

	/**
	 * Create a handler.
	 * @param parent the next handler
	 * @param prefix the prefix of the properties
	 */
	public TypedValuesBindHandler(BindHandler parent, String prefix) {
		super(parent);
		this.prefix = ConfigurationPropertyName.of(prefix);
	}

	@Override
	public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Object result) {
		return super.onSuccess(name, target, context, this.prefix.isAncestorOf(name) ? tidy(name, result) : result);
	}

	private static Object tidy(ConfigurationPropertyName name, Object value) {
		if (value instanceof String text) {
			boolean isPath = PATHS.contains(name.getLastElement(ConfigurationPropertyName.Form.UNIFORM));
			return (isPath && !text.isBlank()) ? SettingText.path(text) : text.strip();
		}
		if (value instanceof List<?> list) {
			List<String> entries = SettingText.entries(list.stream().map(String::valueOf).toList());
			if (entries.isEmpty() && list.size() > 1) {
				// an empty list would start a cluster of its own
				throw new IllegalArgumentException("The list has only empty entries. Name the nodes, or remove it.");
			}
			return new ArrayList<>(entries);
		}
		return value;
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		String remedy = REMEDIES.get(target.getType().toClass());
		if (remedy != null && this.prefix.isAncestorOf(name) && error instanceof ConversionFailedException failed) {
			// without the cause, which Boot would report in place of this message
			throw new IllegalArgumentException("'" + failed.getValue() + "' " + remedy);
		}
		return super.onFailure(name, target, context, error);
	}

}
