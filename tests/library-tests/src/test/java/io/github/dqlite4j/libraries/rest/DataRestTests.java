package io.github.dqlite4j.libraries.rest;

import io.github.dqlite4j.libraries.LibraryTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Data REST: a repository on the web.
 */
@LibraryTest({ "libraries=data,hibernate,webmvc,http,jackson", "spring.jpa.hibernate.ddl-auto=create" })
@Tag("slow")
class DataRestTests {

	private final MockMvcTester web;

	DataRestTests(@Autowired WebApplicationContext context) {
		this.web = MockMvcTester.from(context);
	}

	@Test
	void createsChangesAndPagesEntities() {
		MvcTestResult created = create("pen");
		assertThat(created).hasStatus(HttpStatus.CREATED);
		String pen = created.getResponse().getHeader(HttpHeaders.LOCATION);
		assertThat(pen).isNotNull();
		assertThat(create("pen")).as("a second one with the unique name").hasStatus(HttpStatus.CONFLICT);
		create("ink");
		assertThat(this.web.get().uri("/articles?sort=name&size=1")).bodyJson()
			.extractingPath("$._embedded.articles[0].name")
			.isEqualTo("ink");
		assertThat(change(pen, "\"0\"")).hasStatus2xxSuccessful();
		assertThat(change(pen, "\"0\"")).as("a change of an old version").hasStatus(HttpStatus.PRECONDITION_FAILED);
		assertThat(this.web.get().uri("/articles/search/findByNameContaining?name=enci")).bodyJson()
			.extractingPath("$._embedded.articles.length()")
			.isEqualTo(1);
	}

	private MvcTestResult create(String name) {
		return this.web.post()
			.uri("/articles")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"name\": \"" + name + "\"}")
			.exchange();
	}

	private MvcTestResult change(String location, String version) {
		return this.web.patch()
			.uri(location)
			.header(HttpHeaders.IF_MATCH, version)
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"name\": \"pencil\"}")
			.exchange();
	}

}
