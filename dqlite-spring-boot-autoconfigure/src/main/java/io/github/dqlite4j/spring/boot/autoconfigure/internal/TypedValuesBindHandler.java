package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.client.internal.SettingText;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.unit.DataSize;

/**
 * Binds the values below a prefix as people type them: spaces around a value, extra
 * commas in a list and the letter case of a unit make no difference. Boot does this for
 * numbers, flags and enums; this handler adds texts, lists, times and sizes.
 */
public final class TypedValuesBindHandler extends AbstractBindHandler {

	/**
	 * The last elements of the properties that are paths.
	 */
	private static final List<String> PATHS = List.of("datadir", "directory", "library");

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

	/**
	 * Read a time or a size again that Boot has refused, without spaces and in upper
	 * case.
	 */
	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		Class<?> type = target.getType().toClass();
		if (!this.prefix.isAncestorOf(name) || (type != Duration.class && type != DataSize.class)) {
			return super.onFailure(name, target, context, error);
		}
		String text = context.getBinder()
			.bind(name, Bindable.of(String.class))
			.orElseGet(() -> "")
			.strip()
			.toUpperCase(Locale.ROOT);
		Object value;
		try {
			value = ApplicationConversionService.getSharedInstance().convert(text, type);
		}
		catch (ConversionException ex) {
			// the first error has the value as it was typed
			return super.onFailure(name, target, context, error);
		}
		return (value != null) ? super.onSuccess(name, target, context, value) : null;
	}

}
