package io.github.dqlite4j.sample.employee;

/**
 * The name of an employee, which the API offers both whole and in parts.
 *
 * @param first the first name
 * @param last the last name; empty if the name is a single word
 */
record EmployeeName(String first, String last) {

	static EmployeeName of(Employee employee) {
		return new EmployeeName(employee.getFirstName(), employee.getLastName());
	}

	/**
	 * Split a name at its first space, so that {@link #whole()} returns it unchanged.
	 */
	static EmployeeName split(String whole) {
		int space = whole.indexOf(' ');
		return (space < 0 || space == whole.length() - 1) ? new EmployeeName(whole, "")
				: new EmployeeName(whole.substring(0, space), whole.substring(space + 1));
	}

	String whole() {
		return this.last.isEmpty() ? this.first : this.first + " " + this.last;
	}

}
