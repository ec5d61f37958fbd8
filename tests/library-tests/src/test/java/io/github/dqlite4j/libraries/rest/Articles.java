package io.github.dqlite4j.libraries.rest;

import java.util.List;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.rest.core.annotation.RepositoryRestResource;

@RepositoryRestResource
interface Articles extends JpaRepository<Article, Long> {

	List<Article> findByNameContaining(String name);

}
