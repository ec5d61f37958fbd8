package io.github.dqlite4j.jdbc.type;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;

import io.github.dqlite4j.jdbc.internal.SqlErrors;

/**
 * Reads the spellings that {@link TemporalText} describes. The form of the whole text is
 * checked before the range of any field. The engine has the same grammar in
 * {@code time_text.c}.
 */
final class TemporalScanner {

	private final String text;

	private int position;

	private long year;

	private int month;

	private int day;

	private int hour;

	private int minute;

	private int second;

	private int nano;

	private int offsetSign;

	private int offsetHours;

	private int offsetMinutes;

	private int offsetSeconds;

	TemporalScanner(String text) {
		this.text = text;
	}

	TemporalText.Parts scan() {
		blanks();
		boolean date = date();
		boolean apart = blanks();
		boolean time = take('T') || take('t') || digits() > 0 || !date;
		if (time) {
			blanks();
			time();
			blanks();
		}
		// a dash right after a date would be a fourth field
		boolean offset = (time || apart || peek(0) != '-') && offset();
		blanks();
		require(this.position == this.text.length());
		return new TemporalText.Parts(
				date ? LocalDate.of(ChronoField.YEAR.checkValidIntValue(this.year), this.month, this.day) : null,
				time ? LocalTime.of(this.hour, this.minute, this.second, this.nano) : null,
				offset ? ZoneOffset.ofHoursMinutesSeconds(this.offsetSign * this.offsetHours,
						this.offsetSign * this.offsetMinutes, this.offsetSign * this.offsetSeconds) : null);
	}

	private boolean date() {
		int sign = sign();
		if (sign == 0 && digits() < 4) {
			return false;
		}
		this.year = (sign < 0) ? -number(4, 10) : number(4, 10);
		require(take('-'));
		this.month = (int) number(1, 2);
		require(take('-'));
		this.day = (int) number(1, 2);
		return true;
	}

	private void time() {
		this.hour = (int) number(1, 2);
		require(take(':'));
		this.minute = (int) number(1, 2);
		if (take(':')) {
			this.second = (int) number(1, 2);
			if (take('.')) {
				int start = this.position;
				this.nano = (int) number(0, 9);
				for (int count = this.position - start; count < 9; count++) {
					this.nano *= 10;
				}
			}
		}
	}

	private boolean offset() {
		if (take('Z') || take('z') || word("UTC") || word("GMT")) {
			return true;
		}
		this.offsetSign = sign();
		if (this.offsetSign == 0) {
			return false;
		}
		if (digits() > 2) {
			int both = (int) number(3, 4);
			this.offsetHours = both / 100;
			this.offsetMinutes = both % 100;
			return true;
		}
		this.offsetHours = (int) number(1, 2);
		if (take(':')) {
			this.offsetMinutes = (int) number(2, 2);
			this.offsetSeconds = take(':') ? (int) number(2, 2) : 0;
		}
		return true;
	}

	private int sign() {
		return take('-') ? -1 : (take('+') ? 1 : 0);
	}

	private long number(int least, int most) {
		long value = 0;
		int count = 0;
		for (; count < most && isDigit(peek(0)); count++) {
			value = value * 10 + this.text.charAt(this.position++) - '0';
		}
		require(count >= least);
		return value;
	}

	private int digits() {
		int count = 0;
		while (isDigit(peek(count))) {
			count++;
		}
		return count;
	}

	private static boolean isDigit(char character) {
		return character >= '0' && character <= '9';
	}

	private boolean blanks() {
		int start = this.position;
		while (peek(0) == ' ' || peek(0) >= '\t' && peek(0) <= '\r') {
			this.position++;
		}
		return this.position > start;
	}

	private boolean word(String word) {
		boolean found = this.text.regionMatches(true, this.position, word, 0, word.length());
		this.position += found ? word.length() : 0;
		return found;
	}

	private boolean take(char character) {
		boolean found = peek(0) == character;
		this.position += found ? 1 : 0;
		return found;
	}

	private char peek(int ahead) {
		return (this.position + ahead < this.text.length()) ? this.text.charAt(this.position + ahead) : 0;
	}

	private void require(boolean condition) {
		if (!condition) {
			throw new DateTimeParseException("'" + SqlErrors.shorten(this.text) + "' is not a date or time", this.text,
					this.position);
		}
	}

}
