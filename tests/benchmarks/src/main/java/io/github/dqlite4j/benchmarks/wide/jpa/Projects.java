package io.github.dqlite4j.benchmarks.wide.jpa;

import java.util.List;

import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Query;

/**
 * The repository of projects.
 */
@SuppressWarnings("checkstyle:MissingJavadocMethod")
public interface Projects extends JpaRepository<Project, Long> {

	@Query("select p.id, p.name, count(t) from Project p left join p.tickets t group by p.id, p.name order by p.id")
	List<Object[]> findWithTicketCounts(Pageable page);

}
