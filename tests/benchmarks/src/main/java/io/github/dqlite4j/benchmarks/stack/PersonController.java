package io.github.dqlite4j.benchmarks.stack;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PersonController {

	private final PersonRepository persons;

	PersonController(PersonRepository persons) {
		this.persons = persons;
	}

	@PostMapping("/persons")
	int save(@RequestBody Person.Details details) {
		return this.persons.save(new Person(details)).id();
	}

	@GetMapping("/persons/{id}")
	ResponseEntity<Person.Details> find(@PathVariable int id) {
		return ResponseEntity.of(this.persons.findById(id).map(Person::details));
	}

}
