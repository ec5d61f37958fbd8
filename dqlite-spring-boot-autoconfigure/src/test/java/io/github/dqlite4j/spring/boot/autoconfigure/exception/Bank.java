package io.github.dqlite4j.spring.boot.autoconfigure.exception;

import java.sql.SQLTransientException;

import org.springframework.dao.TransientDataAccessException;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * A service whose transactions are retried when the database allows it.
 */
@Service
class Bank {

	private final AccountRepository accounts;

	private int attempts;

	private Runnable afterRead = () -> {
	};

	Bank(AccountRepository accounts) {
		this.accounts = accounts;
	}

	@Retryable(includes = { TransientDataAccessException.class, SQLTransientException.class }, delay = 10)
	@Transactional
	public void deposit(long id, int amount) {
		this.attempts++;
		Account account = this.accounts.findById(id).orElseThrow();
		this.afterRead.run();
		account.setBalance(account.getBalance() + amount);
	}

	/**
	 * Create an account, replacing an existing one.
	 */
	public void open(long id, String owner) {
		this.attempts = 0;
		this.accounts.deleteAll();
		this.accounts.save(new Account(id, owner));
	}

	/**
	 * Return the balance.
	 */
	public int balance(long id) {
		return this.accounts.findById(id).orElseThrow().getBalance();
	}

	/**
	 * Return the number of attempts to deposit.
	 */
	public int attempts() {
		return this.attempts;
	}

	/**
	 * Set a callback that runs between the first read and the write.
	 */
	public void afterFirstRead(Runnable event) {
		this.afterRead = () -> {
			if (this.attempts == 1) {
				event.run();
			}
		};
	}

}
