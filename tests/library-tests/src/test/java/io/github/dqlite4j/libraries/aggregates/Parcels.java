package io.github.dqlite4j.libraries.aggregates;

import java.util.List;

import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.relational.core.sql.LockMode;
import org.springframework.data.relational.repository.Lock;
import org.springframework.data.repository.ListCrudRepository;

interface Parcels extends ListCrudRepository<Parcel, Long> {

	@Lock(LockMode.PESSIMISTIC_WRITE)
	List<Parcel> findByCity(String city);

	@Lock(LockMode.PESSIMISTIC_READ)
	List<Parcel> readByCity(String city);

	@Query("select id from post.parcel where id = :id for update nowait")
	long lockAtOnce(long id);

}
