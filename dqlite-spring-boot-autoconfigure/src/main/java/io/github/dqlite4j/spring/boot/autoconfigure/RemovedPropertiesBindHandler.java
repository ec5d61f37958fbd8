package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.function.Supplier;

import io.github.dqlite4j.client.internal.RemovedSetting;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Binds the properties of {@link RemovedSetting}. They have no accessors, so that neither
 * Boot's metadata nor the hints for a mistyped name offer them.
 */
final class RemovedPropertiesBindHandler extends AbstractBindHandler {

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of(DqliteProperties.PREFIX);

	RemovedPropertiesBindHandler(BindHandler parent) {
		super(parent);
	}

	@Override
	public void onFinish(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			@Nullable Object result) throws Exception {
		Supplier<?> bean = target.getValue();
		if (PREFIX.equals(name) && bean != null && bean.get() instanceof DqliteProperties properties) {
			for (RemovedSetting setting : RemovedSetting.values()) {
				if (bind(setting, context) && setting == RemovedSetting.STRICT) {
					properties.confirmStrict();
				}
			}
		}
		super.onFinish(name, target, context, result);
	}

	/**
	 * Check the value of a property.
	 * @return whether it has a value
	 */
	private boolean bind(RemovedSetting setting, BindContext context) {
		ConfigurationPropertyName name = PREFIX.append(setting.property());
		String value = context.getBinder().bind(name, Bindable.of(String.class)).orElseGet(() -> "");
		if (value.isBlank()) {
			return false;
		}
		if (setting.isSwitch()) {
			// Boot also reads on, yes and 1
			value = context.getBinder().bind(name, Bindable.of(Boolean.class)).get().toString();
		}
		if (!setting.accepts(value)) {
			throw new DqliteConfigurationException(name + "=" + value + " is no longer possible.",
					"Remove the setting. " + setting.step() + ".");
		}
		return true;
	}

}
