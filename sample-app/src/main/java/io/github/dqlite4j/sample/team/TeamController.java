package io.github.dqlite4j.sample.team;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import io.github.dqlite4j.sample.employee.EmployeeRequest;
import io.github.dqlite4j.sample.employee.EmployeeResponse;
import io.github.dqlite4j.sample.idempotency.SavedRequests;
import jakarta.validation.Valid;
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
 * REST API for teams and their members.
 */
@RestController
@RequestMapping("/api/teams")
class TeamController {

	private final TeamService service;

	private final SavedRequests requests;

	TeamController(TeamService service, SavedRequests requests) {
		this.service = service;
		this.requests = requests;
	}

	@GetMapping
	List<TeamResponse> list() {
		return this.service.findAll().stream().map(TeamResponse::of).toList();
	}

	@GetMapping("/summary")
	List<TeamSummary> summary() {
		return this.service.findAllWithMembers().stream().map(TeamSummary::of).toList();
	}

	@PostMapping
	ResponseEntity<TeamResponse> create(@Valid @RequestBody TeamRequest request,
			@RequestHeader(name = SavedRequests.KEY, required = false) @Nullable UUID key) {
		TeamResponse team = this.requests.once(key, List.of("create team", request), TeamResponse.class,
				() -> TeamResponse.of(this.service.create(request.name())));
		URI location = ServletUriComponentsBuilder.fromCurrentRequest().path("/{id}").build(team.id());
		return ResponseEntity.created(location).body(team);
	}

	@GetMapping("/{id}")
	TeamResponse get(@PathVariable long id) {
		return TeamResponse.of(this.service.find(id));
	}

	@PutMapping("/{id}")
	TeamResponse update(@PathVariable long id, @Valid @RequestBody TeamRequest request) {
		return TeamResponse.of(this.service.rename(id, request.name(), request.version()));
	}

	@DeleteMapping("/{id}")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void delete(@PathVariable long id, @RequestParam(required = false) @Nullable Instant version,
			@RequestParam(required = false) @Nullable Set<Long> members) {
		this.service.delete(id, version, members);
	}

	@PostMapping("/{id}/members")
	ResponseEntity<EmployeeResponse> createMember(@PathVariable long id, @RequestBody EmployeeRequest request,
			@RequestHeader(name = SavedRequests.KEY, required = false) @Nullable UUID key) {
		EmployeeResponse employee = this.requests.once(key, List.of("create member", id, request),
				EmployeeResponse.class, () -> EmployeeResponse.of(this.service.createMember(id, request)));
		URI location = ServletUriComponentsBuilder.fromCurrentContextPath()
			.path("/api/employees/{id}")
			.build(employee.id());
		return ResponseEntity.created(location).body(employee);
	}

	@PutMapping("/{id}/members/{employeeId}")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void addMember(@PathVariable long id, @PathVariable long employeeId,
			@RequestHeader(name = SavedRequests.KEY, required = false) @Nullable UUID key) {
		this.requests.once(key, List.of("add member", id, employeeId), () -> this.service.addMember(id, employeeId));
	}

	@DeleteMapping("/{id}/members/{employeeId}")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void removeMember(@PathVariable long id, @PathVariable long employeeId,
			@RequestHeader(name = SavedRequests.KEY, required = false) @Nullable UUID key) {
		this.requests.once(key, List.of("remove member", id, employeeId),
				() -> this.service.removeMember(id, employeeId));
	}

}
