package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The generated metadata of the configuration properties.
 *
 * @param descriptions the descriptions by property name without the prefix
 * @param defaults the default values
 */
record ConfigurationMetadata(Map<String, String> descriptions, Map<String, Object> defaults) {

	static ConfigurationMetadata load() {
		Map<String, String> descriptions = new LinkedHashMap<>();
		Map<String, Object> defaults = new LinkedHashMap<>();
		for (Map<?, ?> property : properties()) {
			String key = ((String) property.get("name")).replace(DqliteProperties.PREFIX + ".", "");
			descriptions.put(key, String.valueOf(property.get("description")));
			defaults.put(key, property.get("defaultValue"));
		}
		return new ConfigurationMetadata(descriptions, defaults);
	}

	@SuppressWarnings("unchecked")
	private static List<Map<?, ?>> properties() {
		ClassPathResource resource = new ClassPathResource("META-INF/spring-configuration-metadata.json",
				DqliteProperties.class.getClassLoader());
		try (InputStream stream = resource.getInputStream()) {
			return (List<Map<?, ?>>) JsonMapper.builder().build().readValue(stream, Map.class).get("properties");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
