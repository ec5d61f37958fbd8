package io.github.dqlite4j.chaos.check;

import java.util.List;

/**
 * An operation of the bank workload.
 */
public sealed interface BankAction {

	/**
	 * Transfers money between two accounts and records the transfer in the same
	 * transaction.
	 *
	 * @param id the unique ID of the transfer
	 * @param from the account to debit
	 * @param to the account to credit
	 * @param amount the amount, greater than 0
	 */
	record Transfer(long id, int from, int to, long amount) implements BankAction {

	}

	/**
	 * Reads all balances in a read-only transaction with several statements.
	 *
	 * @param balances the balances by account
	 */
	record Balances(List<Long> balances) implements BankAction {

	}

}
