package io.github.dqlite4j.libraries;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.channel.QueueChannel;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.lock.LockRepository;
import org.springframework.integration.jdbc.metadata.JdbcMetadataStore;
import org.springframework.integration.jdbc.store.JdbcChannelMessageStore;
import org.springframework.integration.jdbc.store.JdbcMessageStore;
import org.springframework.integration.jdbc.store.channel.ChannelMessageStoreQueryProvider;
import org.springframework.integration.jdbc.store.channel.MySqlChannelMessageStoreQueryProvider;
import org.springframework.integration.jdbc.store.channel.PostgresChannelMessageStoreQueryProvider;
import org.springframework.integration.metadata.ConcurrentMetadataStore;
import org.springframework.integration.store.MessageGroup;
import org.springframework.integration.store.MessageGroupQueue;
import org.springframework.integration.store.MessageGroupStore;
import org.springframework.integration.support.MessageBuilder;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.GenericMessage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@LibraryTest({ "libraries=integration", "spring.integration.jdbc.initialize-schema=always" })
class IntegrationTests {

	@Autowired
	private ConcurrentMetadataStore metadata;

	@Autowired
	private QueueChannel orders;

	@Autowired
	private MessageGroupStore groups;

	@Autowired
	private LockRepository lockRepository;

	@Autowired
	private LockRepository lockRepositoryOfOtherInstance;

	@Test
	void storesMetadata() {
		assertThat(this.metadata.putIfAbsent("a.csv", "1")).isNull();
		assertThat(this.metadata.putIfAbsent("a.csv", "2")).isEqualTo("1");
		assertThat(this.metadata.replace("a.csv", "1", "3")).isTrue();
		assertThat(this.metadata.get("a.csv")).isEqualTo("3");
	}

	@Test
	void queuesMessages() {
		this.orders.send(new GenericMessage<>("first"));
		this.orders.send(new GenericMessage<>("second"));
		assertThat(this.orders.receive(0)).extracting(Message::getPayload).isEqualTo("first");
		assertThat(this.orders.receive(0)).extracting(Message::getPayload).isEqualTo("second");
		assertThat(this.orders.receive(0)).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "storeForMySql", "storeForPostgreSql" })
	void messageWithoutAPriorityComesLast(String name, @Autowired BeanFactory beans) {
		JdbcChannelMessageStore store = beans.getBean(name, JdbcChannelMessageStore.class);
		store.addMessageToGroup(name, new GenericMessage<>("plain"));
		store.addMessageToGroup(name, MessageBuilder.withPayload("urgent").setPriority(9).build());
		assertThat(store.pollMessageFromGroup(name)).extracting(Message::getPayload).isEqualTo("urgent");
		assertThat(store.pollMessageFromGroup(name)).extracting(Message::getPayload).isEqualTo("plain");
		assertThat(store.pollMessageFromGroup(name)).isNull();
	}

	@Test
	void groupsMessages() {
		this.groups.addMessagesToGroup("basket", new GenericMessage<>("apple"), new GenericMessage<>("pear"));
		MessageGroup group = this.groups.getMessageGroup("basket");
		assertThat(group.getMessages()).extracting("payload").containsExactlyInAnyOrder("apple", "pear");
		this.groups.removeMessageGroup("basket");
		assertThat(this.groups.getMessageGroup("basket").size()).isZero();
	}

	@Test
	void locksOutOtherInstances() {
		Lock lock = new JdbcLockRegistry(this.lockRepository).obtain("invoices");
		Lock other = new JdbcLockRegistry(this.lockRepositoryOfOtherInstance).obtain("invoices");
		assertThat(lock.tryLock()).isTrue();
		assertThat(other.tryLock()).isFalse();
		lock.unlock();
		assertThat(other.tryLock()).isTrue();
		other.unlock();
	}

	@Test
	void lockExpiresIfItsHolderCrashes() throws InterruptedException {
		DistributedLock lock = new JdbcLockRegistry(this.lockRepository).obtain("reports");
		Lock other = new JdbcLockRegistry(this.lockRepositoryOfOtherInstance).obtain("reports");
		assertThat(lock.tryLock(Duration.ZERO, Duration.ofMillis(200))).isTrue();
		assertThat(other.tryLock(60, TimeUnit.SECONDS)).isTrue();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		other.unlock();
	}

	@Configuration(proxyBeanMethods = false)
	static class Stores {

		@Bean
		JdbcMetadataStore metadataStore(DataSource dataSource) {
			return new JdbcMetadataStore(dataSource);
		}

		@Bean
		JdbcMessageStore messageStore(DataSource dataSource) {
			return new JdbcMessageStore(dataSource);
		}

		@Bean
		JdbcChannelMessageStore channelMessageStore(DataSource dataSource) {
			return new JdbcChannelMessageStore(dataSource);
		}

		@Bean
		JdbcChannelMessageStore storeForMySql(DataSource dataSource) {
			return withPriorities(dataSource, new MySqlChannelMessageStoreQueryProvider());
		}

		@Bean
		JdbcChannelMessageStore storeForPostgreSql(DataSource dataSource) {
			return withPriorities(dataSource, new PostgresChannelMessageStoreQueryProvider());
		}

		private static JdbcChannelMessageStore withPriorities(DataSource dataSource,
				ChannelMessageStoreQueryProvider queries) {
			JdbcChannelMessageStore store = new JdbcChannelMessageStore(dataSource);
			store.setChannelMessageStoreQueryProvider(queries);
			store.setPriorityEnabled(true);
			return store;
		}

		@Bean
		QueueChannel orders(JdbcChannelMessageStore channelMessageStore) {
			return new QueueChannel(new MessageGroupQueue(channelMessageStore, "orders"));
		}

		@Bean
		DefaultLockRepository lockRepository(DataSource dataSource) {
			return new DefaultLockRepository(dataSource);
		}

		@Bean
		DefaultLockRepository lockRepositoryOfOtherInstance(DataSource dataSource) {
			return new DefaultLockRepository(dataSource);
		}

	}

}
