import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates an adapter for each of the large interfaces of JDBC, so that the classes of
 * the driver only contain what it supports. A method of an adapter calls a more general
 * one that does the same, such as the getter by index for a label. If there is none, it
 * throws an exception.
 */
public final class JdbcAdapters {

	/**
	 * Methods without an effect: there are no warnings, catalogs and schemas, fields have
	 * any size, and results are always held.
	 */
	private static final Set<String> IGNORED = Set.of("getWarnings", "clearWarnings", "getCatalog", "setCatalog",
			"getSchema", "setSchema", "setHoldability", "getMaxFieldSize");

	private JdbcAdapters() {
	}

	public static void main(String[] args) throws IOException {
		Path directory = Path.of(args[0]);
		for (Class<?> type : List.of(Connection.class, Statement.class, PreparedStatement.class, ResultSet.class)) {
			write(directory, "io.github.dqlite4j.jdbc", type);
		}
		write(directory, "io.github.dqlite4j.jdbc.type", Blob.class);
		write(directory, "io.github.dqlite4j.jdbc.type", Clob.class);
	}

	private static void write(Path directory, String packageName, Class<?> type) throws IOException {
		String methods = Arrays.stream(type.getDeclaredMethods())
			.filter((method) -> Modifier.isAbstract(method.getModifiers())
					&& Arrays.asList(method.getExceptionTypes()).contains(SQLException.class))
			.map((method) -> declaration(method) + " {\n\t\t" + body(method) + "\n\t}\n")
			.sorted()
			.collect(Collectors.joining("\n"));
		String source = """
				package %s;

				/**
				 * What the driver's class for this interface inherits. Public, so that the methods can be
				 * called by reflection.
				 */
				@org.jspecify.annotations.NullUnmarked
				@SuppressWarnings({ "cast", "deprecation" })
				public interface %sAdapter extends %s {

				%s
				}
				""".formatted(packageName, type.getSimpleName(), type.getName(), methods);
		Path file = directory.resolve(packageName.replace('.', '/')).resolve(type.getSimpleName() + "Adapter.java");
		// an unchanged file is not compiled again
		if (!Files.exists(file) || !Files.readString(file).equals(source)) {
			Files.createDirectories(file.getParent());
			Files.writeString(file, source);
		}
	}

	private static String declaration(Method method) {
		String variables = Arrays.stream(method.getTypeParameters())
			.map((variable) -> "<" + variable + "> ")
			.collect(Collectors.joining());
		String parameters = IntStream.range(0, method.getParameterCount())
			.mapToObj((index) -> method.getGenericParameterTypes()[index].getTypeName() + " arg" + index)
			.collect(Collectors.joining(", "));
		return "\t@Override\n\tdefault " + variables + method.getGenericReturnType().getTypeName() + " "
				+ method.getName() + "(" + parameters + ") throws java.sql.SQLException";
	}

	private static String body(Method method) {
		String name = method.getName();
		Type type = method.getGenericReturnType();
		if (IGNORED.contains(name)) {
			return (type == void.class) ? "" : "return " + ((type == int.class) ? "0;" : "null;");
		}
		List<Class<?>> types = List.of(method.getParameterTypes());
		String call = call(method, name, types);
		if (call == null) {
			String feature = types.contains(int[].class) ? "Requesting generated keys by index (use names)" : name;
			return "throw io.github.dqlite4j.jdbc.type.SqlExceptions.unsupported(\"" + feature + "\");";
		}
		return ((type == void.class) ? "" : "return (" + type.getTypeName() + ") ") + call + ";";
	}

	/**
	 * Return the call of the more general method that does the same.
	 * @return the call, or {@code null} if there is no such method
	 */
	private static String call(Method method, String name, List<Class<?>> types) {
		String arguments = IntStream.range(0, types.size())
			.mapToObj((index) -> "arg" + index)
			.collect(Collectors.joining(", "));
		if (method.getDeclaringClass() == ResultSet.class && name.startsWith("get")) {
			if (types.indexOf(String.class) == 0) {
				return name + "(" + arguments.replace("arg0", "findColumn(arg0)") + ")";
			}
			if (name.matches("get(Date|Time|Timestamp)") && types.size() == 1) {
				return name + "(arg0, null)";
			}
		}
		if (name.matches("(get|set|create)N(String|Clob|CharacterStream)")) {
			return name.replaceFirst("N", "") + "(" + arguments + ")";
		}
		if (name.matches("set[BC]lob") && types.size() == 3) {
			return name.replace("Blob", "BinaryStream").replace("Clob", "CharacterStream") + "(" + arguments + ")";
		}
		if (name.matches("set(Ascii|Binary|Character)Stream") && types.lastIndexOf(int.class) == 2) {
			return name + "(arg0, arg1, (long) arg2)";
		}
		if (method.getDeclaringClass() == PreparedStatement.class && name.startsWith("set") && types.size() == 2) {
			return "setObject(arg0, arg1)";
		}
		if (name.matches("executeUpdate|getUpdateCount|getMaxRows") && !types.contains(int[].class)) {
			return "Math.min(" + name.replaceFirst("execute|get", "$0Large") + "(" + arguments + "), Integer.MAX_VALUE)";
		}
		if (name.equals("setMaxRows")) {
			return "setLargeMaxRows(arg0)";
		}
		if (name.matches("(create|prepare)Statement") && Collections.frequency(types, int.class) == 3) {
			// without the holdability
			return name + "(" + arguments.substring(0, arguments.lastIndexOf(',')) + ")";
		}
		return null;
	}

}
