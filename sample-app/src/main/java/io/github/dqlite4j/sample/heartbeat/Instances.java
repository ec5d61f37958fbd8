package io.github.dqlite4j.sample.heartbeat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.filter.CorsFilter;

/**
 * Lets the page go on with another instance when its own is killed. In production, a load
 * balancer does that.
 */
@Profile("cluster")
@Configuration(proxyBeanMethods = false)
class Instances {

	private final List<String> urls;

	Instances(@Value("${sample.instances}") List<String> urls) {
		this.urls = urls;
	}

	@Bean
	InfoContributor instancesInfo(@Value("${spring.datasource.dqlite.node.join}") List<String> nodes) {
		List<Map<String, String>> instances = IntStream.range(0, this.urls.size())
			.mapToObj((index) -> Map.of("url", this.urls.get(index), "node", nodes.get(index)))
			.toList();
		return (info) -> info.withDetail("instances", instances);
	}

	@Bean
	CorsFilter corsFilter() {
		CorsConfiguration cors = new CorsConfiguration();
		for (String url : this.urls) {
			cors.addAllowedOrigin(url);
			cors.addAllowedOrigin(url.replace("127.0.0.1", "localhost"));
		}
		cors.addAllowedMethod(CorsConfiguration.ALL);
		cors.addAllowedHeader(CorsConfiguration.ALL);
		return new CorsFilter((request) -> cors);
	}

}
