package io.github.dqlite4j.benchmarks.wide.unseen;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.benchmarks.wide.jpa.Status;
import io.github.dqlite4j.benchmarks.wide.jpa.Ticket;
import jakarta.persistence.LockModeType;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;

/**
 * Further queries of tickets.
 */
interface OtherTickets extends JpaRepository<Ticket, Long>, JpaSpecificationExecutor<Ticket> {

	Page<Ticket> findByAssigneeIdAndStatusIn(long assignee, Collection<Status> states, Pageable page);

	List<Ticket> findTop10ByProjectCodeAndUrgentTrueOrderByIdDesc(String code);

	@Query("select distinct t from Ticket t join t.notes n where n.author.id = :author")
	Page<Ticket> findCommentedBy(long author, Pageable page);

	@Query("select t.assignee.team, count(t), max(t.opened) from Ticket t where t.status = :status group by t.assignee.team order by 1")
	List<Object[]> countByTeam(Status status);

	@Query("select year(t.due), month(t.due), count(t) from Ticket t where t.project.id = :project group by 1, 2 order by 1, 2")
	List<Object[]> countByMonthDue(long project);

	@Lock(LockModeType.PESSIMISTIC_WRITE)
	Optional<Ticket> findLockedById(long id);

}
