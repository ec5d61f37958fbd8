package io.github.dqlite4j.spring.internal.versions;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

import io.github.dqlite4j.client.DataVersion;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.CallableProcessingInterceptor;
import org.springframework.web.context.request.async.WebAsyncUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Selects the branch for a request by a header or parameter.
 */
public final class BranchFilter extends OncePerRequestFilter {

	private final Consumer<String> probe;

	private final BranchSelector selector;

	/**
	 * Create the filter.
	 * @param probe connects to a branch, and throws an
	 * {@link InvalidDataAccessApiUsageException} if there is none
	 */
	public BranchFilter(Consumer<String> probe, BranchSelector selector) {
		this.probe = probe;
		this.selector = selector;
	}

	/**
	 * The result of a {@link Callable} is written by another thread, which needs the
	 * branch, too.
	 */
	@Override
	protected boolean shouldNotFilterAsyncDispatch() {
		return false;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		String header = this.selector.header();
		if (header != null && !isAsyncDispatch(request)) {
			// also without the header: a cache must not use this response for a branch
			response.addHeader(HttpHeaders.VARY, header);
		}
		String branch;
		try {
			branch = this.selector.branch(request::getHeader, request::getParameter);
		}
		catch (IllegalArgumentException ex) {
			refuse(response, HttpStatus.BAD_REQUEST, this.selector.malformed());
			return;
		}
		if (branch == null) {
			chain.doFilter(request, response);
		}
		else if (!isAsyncDispatch(request) && !exists(branch)) {
			refuse(response, HttpStatus.NOT_FOUND, "There is no branch '" + branch + "'");
		}
		else {
			DataVersion version = new DataVersion(branch, null);
			WebAsyncUtils.getAsyncManager(request).registerCallableInterceptor(this, new BranchOfCallable(version));
			DataVersion former = SelectedVersion.use(version);
			try {
				chain.doFilter(request, response);
			}
			finally {
				SelectedVersion.use(former);
			}
		}
	}

	private static void refuse(HttpServletResponse response, HttpStatus status, String detail) throws IOException {
		response.setStatus(status.value());
		response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
		response.getOutputStream().write(BranchSelector.problem(status, detail));
	}

	private boolean exists(String branch) {
		if (branch.indexOf('\0') >= 0) {
			// the database can't store this character, and would refuse the query
			return false;
		}
		try {
			this.probe.accept(branch);
			return true;
		}
		catch (InvalidDataAccessApiUsageException ex) {
			return false;
		}
		catch (DataAccessException ex) {
			// the controller gets the same exception, and the application can handle it
			this.logger.debug("Can't determine whether the branch '" + branch + "' exists", ex);
			return true;
		}
	}

	/**
	 * Selects the branch for the thread that runs a {@link Callable}.
	 *
	 * @param version the branch
	 */
	private record BranchOfCallable(DataVersion version) implements CallableProcessingInterceptor {

		@Override
		public <T> void preProcess(NativeWebRequest request, Callable<T> task) {
			SelectedVersion.use(this.version);
		}

		@Override
		public <T> void postProcess(NativeWebRequest request, Callable<T> task, @Nullable Object result) {
			SelectedVersion.use(null);
		}

	}

}
