package io.github.dqlite4j.benchmarks.stack;

import org.springframework.data.repository.CrudRepository;

interface PersonRepository extends CrudRepository<Person, Integer> {

}
