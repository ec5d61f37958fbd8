package io.github.dqlite4j.benchmarks.wide.jpa;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Window;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

/**
 * The repository of tickets.
 */
@SuppressWarnings("checkstyle:MissingJavadocMethod")
public interface Tickets extends JpaRepository<Ticket, Long>, JpaSpecificationExecutor<Ticket> {

	@EntityGraph(attributePaths = { "project", "reporter", "notes" })
	Optional<Ticket> findWithNotesById(long id);

	List<Ticket> findByReporterIdOrderById(long reporter);

	Page<Ticket> findByIdLessThan(long id, Pageable page);

	Page<Ticket> findByStatus(Status status, Pageable page);

	Slice<Ticket> findSliceByStatus(Status status, Pageable page);

	@EntityGraph(attributePaths = { "project", "reporter" })
	Slice<Ticket> findByProjectId(long project, Pageable page);

	Window<Ticket> findFirst20ByOrderByOpenedDescIdDesc(ScrollPosition position);

	Slice<Ticket> findByLabelsName(String label, Pageable page);

	List<Ticket> findByOpenedBetweenOrderByOpened(Instant from, Instant to, Limit limit);

	@Query("""
			select t from Ticket t where (:status is null or t.status = :status)
			and (:assignee is null or t.assignee.id = :assignee) and (:reporter is null or t.reporter.id = :reporter)""")
	Page<Ticket> search(@Nullable Status status, @Nullable Long assignee, @Nullable Long reporter, Pageable page);

	long countByProjectIdAndStatus(long project, Status status);

	@Query("select t.status, count(t), sum(t.cost) from Ticket t where t.opened >= :from and t.opened < :to group by t.status order by t.status")
	List<Object[]> totalsByStatus(Instant from, Instant to);

	@Modifying
	@Query("update Ticket t set t.priority = :priority where t.reporter.id = :reporter")
	int setPriorities(long reporter, int priority);

}
