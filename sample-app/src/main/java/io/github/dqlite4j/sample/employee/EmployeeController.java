package io.github.dqlite4j.sample.employee;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import io.github.dqlite4j.sample.idempotency.SavedRequests;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * REST API for employees.
 */
@RestController
@RequestMapping("/api/employees")
class EmployeeController {

	private final EmployeeService service;

	private final SavedRequests requests;

	EmployeeController(EmployeeService service, SavedRequests requests) {
		this.service = service;
		this.requests = requests;
	}

	@GetMapping
	List<EmployeeResponse> list() {
		return this.service.findAll().stream().map(EmployeeResponse::of).toList();
	}

	@PostMapping
	ResponseEntity<EmployeeResponse> create(@RequestBody EmployeeRequest request,
			@RequestHeader(name = SavedRequests.KEY, required = false) @Nullable UUID key) {
		EmployeeResponse employee = this.requests.once(key, List.of("create employee", request), EmployeeResponse.class,
				() -> EmployeeResponse.of(this.service.create(request)));
		URI location = ServletUriComponentsBuilder.fromCurrentRequest().path("/{id}").build(employee.id());
		return ResponseEntity.created(location).body(employee);
	}

	@GetMapping("/{id}")
	EmployeeResponse get(@PathVariable long id) {
		return EmployeeResponse.of(this.service.find(id));
	}

	@PutMapping("/{id}")
	EmployeeResponse update(@PathVariable long id, @RequestBody EmployeeRequest request) {
		return EmployeeResponse.of(this.service.update(id, request));
	}

	@DeleteMapping("/{id}")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void delete(@PathVariable long id, @RequestParam(required = false) @Nullable Instant version,
			@RequestParam(required = false) @Nullable Set<Long> teams) {
		this.service.delete(id, version, teams);
	}

}
