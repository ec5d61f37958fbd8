package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import io.github.dqlite4j.versions.Versions;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for versions in a test slice.
 */
@DataJpaTest(properties = { "spring.datasource.dqlite.versions.enabled=true",
		"spring.flyway.locations=classpath:db/versions", "spring.jpa.hibernate.ddl-auto=validate" })
class VersionsSliceTests {

	@Test
	@ScratchBranch
	void testRunsOnItsBranch(@Autowired VersionsTemplate versions, @Autowired ArticleRepository articles) {
		assertThat(versions.execute(Versions::branch)).startsWith("test-");
		assertThat(articles.findByName("pen").getPrice()).isEqualTo(100);
	}

	@Test
	@ScratchBranch
	void firstSaveOnTheBranchStepsAside(@Autowired ArticleRepository articles,
			@Autowired PlatformTransactionManager transactions) {
		articles.save(new Article("outer", 1));
		TransactionTemplate separate = new TransactionTemplate(transactions);
		separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		separate.executeWithoutResult((status) -> articles.save(new Article("inner", 2)));
		assertThat(articles.findAll()).extracting(Article::getPrice).containsExactly(100, 200, 1, 2);
	}

}
