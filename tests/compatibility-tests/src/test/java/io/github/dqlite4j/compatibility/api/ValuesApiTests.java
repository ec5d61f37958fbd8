package io.github.dqlite4j.compatibility.api;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

import io.github.dqlite4j.client.SequenceDefinition;
import io.github.dqlite4j.client.SequenceState;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.ClusterEvent;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.MembershipChangedEvent;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.QuorumLostEvent;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.QuorumRegainedEvent;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEventsMissed;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.DiscardedValues;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergePreview;
import io.github.dqlite4j.versions.MergeResult;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the values, events and exceptions that an application reads or makes.
 */
class ValuesApiTests {

	@Test
	void sequenceContinuesAfterItsLastValue() {
		SequenceDefinition definition = new SequenceDefinition("s", SequenceDefinition.newGeneration(), 5, 5, 3, 2, 20,
				true);
		SequenceState state = new SequenceState(definition, OptionalLong.of(5));
		assertThat(state.definition())
			.extracting(SequenceDefinition::name, SequenceDefinition::startValue, SequenceDefinition::increment,
					SequenceDefinition::minimum, SequenceDefinition::maximum, SequenceDefinition::cycles)
			.containsExactly("s", 5L, 3L, 2L, 20L, true);
		assertThat(state.lastValue()).hasValue(5);
		assertThat(state.nextValue()).isEqualTo(8);
		assertThat(state.restartStatement()).isEqualTo("ALTER SEQUENCE \"s\" RESTART WITH 8");
		assertThat(new SequenceState(definition, OptionalLong.of(20)).nextValue()).isEqualTo(2);
	}

	@Test
	void databaseOfSequencesIsReserved() {
		DatabaseName name = new DatabaseName("app");
		assertThat(name.isReserved()).isFalse();
		assertThat(name.ofSequences())
			.extracting(DatabaseName::isReserved, DatabaseName::withoutPrefix, DatabaseName::toString)
			.containsExactly(true, "app", ".sequences-app");
	}

	@Test
	void rolesHaveTheCodesOfTheProtocol() {
		assertThat(List.of(NodeRole.VOTER, NodeRole.STANDBY, NodeRole.SPARE)).extracting(NodeRole::code)
			.containsExactly(0, 1, 2);
	}

	@Test
	void authorIsParsedWithOrWithoutAnAddress() {
		assertThat(Author.parse(" Ada L <ada@example.com> ")).isEqualTo(new Author("Ada L", "ada@example.com"));
		assertThat(Author.parse("Ada").email()).isEmpty();
	}

	@Test
	void eventsKeepWhatTheyWereGiven() {
		NodeInfo node = new NodeInfo(1, "db1:9001", NodeRole.VOTER);
		List<NodeInfo> nodes = new ArrayList<>(List.of(node));
		MembershipChangedEvent changed = new MembershipChangedEvent("app", nodes, List.of(), List.of(), nodes);
		nodes.clear();
		assertThat(changed).extracting(MembershipChangedEvent::database, MembershipChangedEvent::reassigned)
			.containsExactly("app", List.of(node));
		assertThat(new QuorumLostEvent("app", "no leader").database()).isEqualTo("app");
		QuorumRegainedEvent regained = new QuorumRegainedEvent("app", NodeAddress.parse("db1"), Duration.ofSeconds(5));
		assertThat(regained.database()).isEqualTo("app");
		assertThat(regained.outage()).hasSeconds(5);
		assertThat(List.<ClusterEvent>of(changed, regained)).extracting(ClusterEvent::database).containsOnly("app");
		assertThat(new ClusterEventsMissed("a restore").reason()).isEqualTo("a restore");
	}

	@Test
	void onlyFailuresOfTlsAreExplained() {
		IOException reset = new IOException("Connection reset");
		assertThat(TlsException.explain(reset)).isSameAs(reset);
		assertThat(TlsException.explain(new IOException(new CertificateException("expired"))))
			.isInstanceOf(TlsException.class)
			.hasMessageContaining("its certificate was rejected: expired");
		assertThat(new TlsException("refused", reset)).hasMessage("refused").hasCause(reset);
	}

	@Test
	void messageHasTheProblemAndTheRemedy() {
		IOException cause = new IOException("No space left");
		assertThat(new NodeStartException(NodeStartException.Reason.DISK_FULL, "It is full.", "Free it.", cause))
			.hasMessage("It is full. Free it.")
			.hasCause(cause);
		DqliteConfigurationException failure = new DqliteConfigurationException("It is unset.", "Set it.");
		assertThat(failure).hasMessage("It is unset. Set it.");
		assertThat(failure.remedy()).isEqualTo("Set it.");
	}

	@Test
	void failedMergeShowsItsRows() {
		List<Conflict> conflicts = List.of(new Conflict("item", null, Map.of("color", "red"), Map.of("color", "blue")));
		assertThat(new MergeConflictException(conflicts).getMessage()).contains("1 row(s)", "item", "color")
			.doesNotContain("'red'", "blue");
		assertThat(new MergeConflictException("they differ", "Choose one", conflicts).getMessage())
			.containsSubsequence("they differ", "item", "Choose one");
		List<ConstraintViolation> violations = List.of(new ConstraintViolation("item", "unique", Map.of(), "twice"));
		assertThat(new ConstraintViolationException("refused", "23505", 19, violations).violations())
			.isEqualTo(violations);
		assertThat(new MergePreview(MergeResult.Kind.MERGED, List.of(), List.of(), violations, List.of()).isMergeable())
			.isFalse();
	}

	@Test
	void discardedValuesDoNotStopAMerge() {
		List<DiscardedValues> discarded = List.of(new DiscardedValues("item", "color", 2));
		MergePreview preview = new MergePreview(MergeResult.Kind.MERGED, List.of(), List.of(), List.of(), List.of(),
				discarded);
		Commit head = new Commit("1", List.of(), new Author("Ann", ""), Instant.EPOCH, "Merge");
		DiscardedValues values = new MergeResult(head, preview.kind(), preview.discarded()).discarded().get(0);
		assertThat(preview.isMergeable()).isTrue();
		assertThat(values.table() + "." + values.column() + " " + values.count()).isEqualTo("item.color 2");
		assertThat(new MergeResult(head, preview.kind()).discarded()).isEmpty();
	}

}
