package io.github.dqlite4j.spring.internal.cache;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.cache.annotation.CacheMethodDetails;
import javax.cache.annotation.CacheResolverFactory;
import javax.cache.annotation.CacheResult;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.interceptor.SimpleKeyGenerator;
import org.springframework.cache.jcache.interceptor.DefaultJCacheOperationSource;
import org.springframework.cache.jcache.interceptor.JCacheInterceptor;
import org.springframework.cache.jcache.interceptor.JCacheOperation;
import org.springframework.cache.support.NoOpCache;

/**
 * Takes the place of Spring's cache interceptor in proxies. To a cache, the put after a
 * miss looks like that of {@code @CachePut}, and it does not know when the load began. So
 * this runs a copy of the interceptor that gets a view of each cache for each call.
 */
abstract class CacheAdvice {

	private static final ThreadLocal<Call> current = new ThreadLocal<>();

	private final MethodInterceptor original;

	private final Supplier<ClusterCaches> caches;

	private volatile @Nullable MethodInterceptor copy;

	CacheAdvice(MethodInterceptor original, Supplier<ClusterCaches> caches) {
		this.original = original;
		this.caches = caches;
	}

	/** Creates an interceptor that passes its caches through {@link #views}. */
	abstract MethodInterceptor copy(BeanFactory beans);

	/** Whether a method puts or evicts, and is never skipped because of a hit. */
	abstract boolean onlyChanges(Method method, Class<?> targetClass);

	/** Whether a method only reads caches, with keys that may depend on the thread. */
	boolean readsByThread(Method method, Class<?> targetClass) {
		return false;
	}

	/** Like Spring's interceptor, this caches nothing until all singletons exist. */
	final void start(BeanFactory beans) {
		if (this.copy == null) {
			this.copy = copy(beans);
		}
	}

	final @Nullable Object invoke(MethodInvocation invocation, @Nullable Object target, Part part) throws Throwable {
		MethodInterceptor interceptor = this.copy;
		if (interceptor == null) {
			return (part == Part.COVERED) ? invocation.proceed() : this.original.invoke(invocation);
		}
		return this.caches.get().callers().call(invocation, new Callers.Work() {

			@Override
			public @Nullable Object run(Caller caller, MethodInvocation proceeding) throws Throwable {
				Call outer = current.get();
				if (outer != null) {
					caller.runsIn(outer.caller());
				}
				current.set(new Call(caller, part));
				try {
					return interceptor.invoke(new Relayed(proceeding, target, MethodInvocation::proceed));
				}
				finally {
					current.set(outer);
				}
			}

			@Override
			public boolean readsByThread() {
				return target != null && CacheAdvice.this.readsByThread(invocation.getMethod(),
						AopProxyUtils.ultimateTargetClass(target));
			}

			@Override
			public boolean continuesInTransaction() {
				return part == Part.OTHERS;
			}

		});
	}

	final List<Cache> views(Collection<? extends Cache> resolved, boolean filling) {
		Call call = current.get();
		List<Cache> views = new ArrayList<>(resolved.size());
		for (Cache cache : resolved) {
			Cache view = this.caches.get().cover(cache);
			if (view instanceof ClusterCache covered) {
				views.add((call.part() != Part.OTHERS) ? covered.forCall(call.caller(), filling)
						: new NoOpCache(cache.getName()));
			}
			else if (call.part() == Part.COVERED) {
				views.add(new NoOpCache(cache.getName()));
			}
			else {
				views.add((view instanceof UncoveredCache uncovered) ? uncovered.forCall(call.caller()) : view);
			}
		}
		return views;
	}

	/** The caches that one place in the chain of interceptors is responsible for. */
	enum Part {

		ALL, COVERED, OTHERS

	}

	private record Call(Caller caller, Part part) {
	}

	/**
	 * An invocation with a detour.
	 *
	 * @param invocation the invocation
	 * @param getThis the target by which Spring finds the annotations; an inner proxy has
	 * another
	 * @param next what proceeds
	 */
	record Relayed(MethodInvocation invocation, @Nullable Object getThis,
			MethodInterceptor next) implements MethodInvocation {

		@Override
		public Method getMethod() {
			return this.invocation.getMethod();
		}

		@Override
		@SuppressWarnings("NullAway") // javac 17 hides the annotations of the interface
		public @Nullable Object[] getArguments() {
			return this.invocation.getArguments();
		}

		@Override
		public AccessibleObject getStaticPart() {
			return getMethod();
		}

		@Override
		public @Nullable Object proceed() throws Throwable {
			return this.next.invoke(this.invocation);
		}

	}

	/** For Spring's annotations. */
	static final class OfSpring extends CacheAdvice {

		/** A class, a bean or the target, through which SpEL can reach a thread-local. */
		private static final Pattern BEYOND_ARGUMENTS = Pattern.compile("\\bT\\s*\\(|@|\\bnew\\b|[tT]arget");

		private final CacheInterceptor interceptor;

		OfSpring(MethodInterceptor original, Supplier<ClusterCaches> caches) {
			super(original, caches);
			this.interceptor = (CacheInterceptor) original;
		}

		@Override
		@SuppressWarnings("serial")
		MethodInterceptor copy(BeanFactory beans) {
			CacheInterceptor made = new CacheInterceptor() {
				@Override
				protected Collection<? extends Cache> getCaches(CacheOperationInvocationContext<CacheOperation> context,
						CacheResolver resolver) {
					return views(super.getCaches(context, resolver),
							context.getOperation() instanceof CacheableOperation);
				}
			};
			made.setErrorHandler(this.interceptor.getErrorHandler());
			made.setKeyGenerator(this.interceptor.getKeyGenerator());
			made.setCacheResolver(this.interceptor.getCacheResolver());
			made.setCacheOperationSource(this.interceptor.getCacheOperationSource());
			made.setBeanFactory(beans);
			made.afterSingletonsInstantiated();
			return made;
		}

		@Override
		boolean onlyChanges(Method method, Class<?> targetClass) {
			Collection<CacheOperation> operations = operations(method, targetClass);
			// a reactive transaction calls what is inside it only at the subscription
			boolean deferred = Callers.isReactive(method);
			return !operations.isEmpty() && operations.stream()
				.noneMatch((operation) -> operation instanceof CacheableOperation
						|| (deferred && needsThreadOfCall(operation)));
		}

		private boolean needsThreadOfCall(CacheOperation operation) {
			return hasOwnResolver(operation) || (operation instanceof CacheEvictOperation eviction
					&& eviction.isBeforeInvocation() && mayDependOnThread(operation));
		}

		@Override
		boolean readsByThread(Method method, Class<?> targetClass) {
			Collection<CacheOperation> operations = operations(method, targetClass);
			return operations.stream().allMatch(CacheableOperation.class::isInstance)
					&& operations.stream().anyMatch(this::mayDependOnThread);
		}

		private boolean mayDependOnThread(CacheOperation operation) {
			boolean ownGenerator = !operation.getKeyGenerator().isEmpty() || (operation.getKey().isEmpty()
					&& this.interceptor.getKeyGenerator().getClass() != SimpleKeyGenerator.class);
			return ownGenerator || hasOwnResolver(operation)
					|| BEYOND_ARGUMENTS.matcher(operation.getKey() + " " + operation.getCondition()).find();
		}

		/** Whether code of the application may choose the cache, as by its tenant. */
		private boolean hasOwnResolver(CacheOperation operation) {
			CacheResolver resolver = this.interceptor.getCacheResolver();
			if (!operation.getCacheResolver().isEmpty() || !operation.getCacheManager().isEmpty()) {
				return true;
			}
			return resolver != null && !(resolver instanceof SimpleCacheResolver simple
					&& AopProxyUtils.ultimateTargetClass(simple.getCacheManager())
						.getName()
						.startsWith("org.springframework."));
		}

		private Collection<CacheOperation> operations(Method method, Class<?> targetClass) {
			return Objects.requireNonNullElse(Objects.requireNonNull(this.interceptor.getCacheOperationSource())
				.getCacheOperations(method, targetClass), List.of());
		}

	}

	/** For the annotations of JSR-107. */
	static final class OfJCache extends CacheAdvice {

		private final JCacheInterceptor interceptor;

		OfJCache(MethodInterceptor original, Supplier<ClusterCaches> caches) {
			super(original, caches);
			this.interceptor = (JCacheInterceptor) original;
		}

		@Override
		MethodInterceptor copy(BeanFactory beans) {
			DefaultJCacheOperationSource given = (DefaultJCacheOperationSource) this.interceptor
				.getCacheOperationSource();
			DefaultJCacheOperationSource source = new DefaultJCacheOperationSource(given::getCacheManager,
					given::getCacheResolver, given::getExceptionCacheResolver, given::getKeyGenerator) {
				@Override
				protected CacheResolver getCacheResolver(@Nullable CacheResolverFactory factory,
						CacheMethodDetails<?> details) {
					CacheResolver resolver = super.getCacheResolver(factory, details);
					return (context) -> views(resolver.resolveCaches(context), fills(details));
				}

				@Override
				protected CacheResolver getExceptionCacheResolver(@Nullable CacheResolverFactory factory,
						CacheMethodDetails<CacheResult> details) {
					CacheResolver resolver = super.getExceptionCacheResolver(factory, details);
					return (context) -> views(resolver.resolveCaches(context), true);
				}
			};
			source.setBeanFactory(beans);
			JCacheInterceptor made = new JCacheInterceptor(this.interceptor::getErrorHandler);
			made.setCacheOperationSource(source);
			made.afterPropertiesSet();
			return made;
		}

		@Override
		boolean onlyChanges(Method method, Class<?> targetClass) {
			JCacheOperation<?> operation = this.interceptor.getCacheOperationSource()
				.getCacheOperation(method, targetClass);
			return operation != null && !fills(operation);
		}

		private static boolean fills(CacheMethodDetails<?> details) {
			return details.getCacheAnnotation() instanceof CacheResult result && !result.skipGet();
		}

	}

}
