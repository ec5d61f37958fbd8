package io.github.dqlite4j.spring.internal.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.internal.cache.CacheAdvice.Part;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects cache managers, transaction managers and annotated beans. It has no order, so
 * it runs after Spring has made its proxies. It does nothing unless it is enabled.
 */
public final class CacheBeanPostProcessor
		implements SmartInstantiationAwareBeanPostProcessor, InitializingBean, SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(CacheBeanPostProcessor.class);

	private static final String JCACHE_INTERCEPTOR = "org.springframework.cache.jcache.interceptor.JCacheInterceptor";

	private final Map<MethodInterceptor, CacheAdvice> advice = new ConcurrentHashMap<>();

	private final ConfigurableListableBeanFactory beans;

	private final Supplier<ClusterCaches> caches;

	private final CacheSettings settings;

	private final Refusal refusal;

	private volatile boolean hasProxy;

	private volatile boolean started;

	/**
	 * Create the post-processor.
	 */
	public CacheBeanPostProcessor(ConfigurableListableBeanFactory beans, CacheSettings settings, Refusal refusal) {
		this.settings = settings;
		this.refusal = refusal;
		this.beans = beans;
		this.caches = SingletonSupplier.of(() -> beans.getBean(ClusterCaches.class))::obtain;
	}

	/**
	 * Return what is done for the caches.
	 */
	public CacheSettings settings() {
		return this.settings;
	}

	/** Refuses what the definitions show already, before a node has started. */
	@Override
	public void afterPropertiesSet() {
		if (this.settings.enabled()) {
			for (String name : this.beans.getBeanNamesForType(CacheManager.class, true, false)) {
				Class<?> type = this.beans.getType(name, false);
				if (type != null && !Modifier.isAbstract(type.getModifiers()) && needsInvalidation(name, type)) {
					requireProxyable(name, type);
				}
			}
		}
	}

	@Override
	public Object getEarlyBeanReference(Object bean, String name) {
		if (this.settings.enabled()) {
			replaceInterceptors(bean);
		}
		return bean;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!this.settings.enabled()) {
			return bean;
		}
		replaceInterceptors(bean);
		if (bean instanceof ConfigurableTransactionManager manager) {
			manager.addListener(this.caches.get().callers().listener(manager));
		}
		if (bean instanceof Cache cache && !(bean instanceof CacheView) && !ClusterCaches.isShared(cache.getClass())) {
			logger.warn(
					"The cache {} is a bean. Code that has it injected bypasses the invalidation on all instances: get it from the CacheManager instead.",
					cache.getName());
		}
		return (bean instanceof CacheManager manager && !(bean instanceof Covered)) ? connect(manager, name) : bean;
	}

	private Object connect(CacheManager manager, String name) {
		Class<?> type = manager.getClass();
		if (needsInvalidation(name, type)) {
			requireProxyable(name, type);
			return proxy(manager, name);
		}
		if (isPerInstance(name)) {
			this.caches.get().keepPerInstance(manager);
		}
		boolean keptToMain = this.settings.hasVersions() && type != NoOpCacheManager.class && !isPrivate(name);
		return (keptToMain && isProxyable(type)) ? proxy(manager, name) : manager;
	}

	private boolean needsInvalidation(String name, Class<?> manager) {
		return !ClusterCaches.isShared(manager) && !isPerInstance(name) && !isPrivate(name);
	}

	private boolean isPerInstance(String name) {
		return this.settings.perInstance().contains(name);
	}

	/**
	 * A library hides a manager of its own from injection, as Spring Cloud does that of
	 * its load balancer. It puts after each miss, so the instances would keep evicting
	 * each other's entries.
	 */
	private boolean isPrivate(String name) {
		return this.beans.containsBeanDefinition(name) && !this.beans.getBeanDefinition(name).isAutowireCandidate();
	}

	private void requireProxyable(String name, Class<?> type) {
		if (!isProxyable(type)) {
			throw this.refusal.of("the cache manager " + name + ", a " + type.getName(),
					"Its class and its methods must not be final, and getCache must return Cache.", name);
		}
	}

	private static boolean isProxyable(Class<?> manager) {
		Class<?> type = ClassUtils.getUserClass(manager);
		return Proxy.isProxyClass(manager) || (!isFinalOrHasFinalMethod(type)
				&& ClassUtils.getMethod(type, "getCache", String.class).getReturnType() == Cache.class);
	}

	private Object proxy(CacheManager manager, String name) {
		ClusterCaches covering = this.caches.get();
		for (String cacheName : manager.getCacheNames()) {
			Cache cache = manager.getCache(cacheName);
			if (cache != null && covering.cover(cache) instanceof UncoveredCache view && view.obstacle() != null) {
				throw this.refusal.of(
						"the cache " + cacheName + " of the cache manager " + name + ", because " + view.obstacle(),
						"Use a plain cache of Caffeine, JCache or the simple provider.", name);
			}
		}
		covering.open();
		this.hasProxy = true;
		ProxyFactory proxy = new ProxyFactory(manager);
		proxy.setProxyTargetClass(true);
		proxy.addInterface(Covered.class);
		proxy.addAdvice((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			String method = call.getMethod().getName();
			if (method.equals("resetCaches")) {
				// other instances may have caches that this one has not made yet
				covering.callers().clear(new Slots(Slots.ALL, Slots.ALL));
			}
			else if (method.equals("removeCache") && call.getArguments().length == 1) {
				covering.callers().clear(Slots.of(String.valueOf(call.getArguments()[0])));
			}
			return (result instanceof Cache cache && call.getMethod().getReturnType() == Cache.class)
					? covering.cover(cache) : result;
		});
		return proxy.getProxy(this.beans.getBeanClassLoader());
	}

	/**
	 * A final method would run on the proxy, whose fields are empty. Only the manager
	 * itself calls its protected ones.
	 */
	private static boolean isFinalOrHasFinalMethod(Class<?> type) {
		return Modifier.isFinal(type.getModifiers())
				|| Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
					.map(Method::getModifiers)
					.anyMatch((modifiers) -> Modifier.isFinal(modifiers)
							&& (modifiers & (Modifier.STATIC | Modifier.PRIVATE | Modifier.PROTECTED)) == 0);
	}

	private void replaceInterceptors(Object bean) {
		if (!(bean instanceof Advised proxy) || proxy.isFrozen()) {
			return;
		}
		for (Advisor advisor : proxy.getAdvisors()) {
			if (advisor instanceof PointcutAdvisor matching && advisor.getAdvice() instanceof MethodInterceptor original
					&& (original instanceof CacheInterceptor
							|| original.getClass().getName().equals(JCACHE_INTERCEPTOR))) {
				CacheAdvice own = this.advice.computeIfAbsent(original,
						(absent) -> (original instanceof CacheInterceptor)
								? new CacheAdvice.OfSpring(original, this.caches)
								: new CacheAdvice.OfJCache(original, this.caches));
				if (this.started) {
					own.start(this.beans);
				}
				replace(proxy, matching, own);
			}
		}
	}

	/**
	 * By default, a method with {@code @Transactional} and {@code @CacheEvict} evicts
	 * after its commit, where a crash would lose the invalidation. So changes of our
	 * caches move into the transaction. Hits and other caches, such as Redis, stay
	 * outside.
	 */
	private static void replace(Advised proxy, PointcutAdvisor advisor, CacheAdvice own) {
		Object target = AopProxyUtils.getSingletonTarget(proxy);
		Predicate<Method> changes = (method) -> target != null
				&& own.onlyChanges(method, AopProxyUtils.ultimateTargetClass(target));
		Pointcut changing = new StaticMethodMatcherPointcut() {
			@Override
			public boolean matches(Method method, Class<?> targetClass) {
				return changes.test(method);
			}
		};
		boolean moved = addInsideTransaction(proxy, proxy.indexOf(advisor), new DefaultPointcutAdvisor(changing,
				(MethodInterceptor) (call) -> own.invoke(call, target, Part.COVERED)));
		proxy.replaceAdvisor(advisor,
				new DefaultPointcutAdvisor(advisor.getPointcut(), (MethodInterceptor) (call) -> own.invoke(call,
						call.getThis(), (moved && changes.test(call.getMethod())) ? Part.OTHERS : Part.ALL)));
	}

	private static boolean addInsideTransaction(Advised proxy, int first, Advisor advisor) {
		// a repository of Spring Data begins its transactions in a proxy of its own
		if (AopProxyUtils.getSingletonTarget(proxy) instanceof Advised inner && !inner.isFrozen()
				&& addInsideTransaction(inner, 0, advisor)) {
			return true;
		}
		Advisor[] chain = proxy.getAdvisors();
		for (int i = chain.length - 1; i >= first; i--) {
			if (chain[i].getAdvice() instanceof TransactionInterceptor
					|| chain[i].getAdvice().getClass().getName().endsWith(".versions.VersionCommitInterceptor")) {
				proxy.addAdvisor(i + 1, advisor);
				return true;
			}
		}
		return false;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (!this.settings.enabled()) {
			return;
		}
		for (String name : this.beans.getSingletonNames()) {
			Object bean = this.beans.getSingleton(name);
			if (bean instanceof CacheAspectSupport && bean.getClass() != CacheInterceptor.class && this.hasProxy) {
				throw this.refusal.of("the cache interceptor " + name + ", a " + bean.getClass().getName(),
						"Use @EnableCaching with its default mode and interceptor.", null);
			}
			if (bean instanceof CacheManager && !(bean instanceof Covered)
					&& needsInvalidation(name, bean.getClass())) {
				// no error, because a test's mock is registered in this way
				logger.warn(
						"The cache manager {} was created before the bean post-processors, so only annotations invalidate its caches on all instances. Declare it with @Bean, and inject it into post-processors with @Lazy.",
						name);
			}
		}
		this.started = true;
		this.advice.values().forEach((own) -> own.start(this.beans));
	}

	/** Makes the exception for a bean that can't be connected. */
	@FunctionalInterface
	public interface Refusal {

		/**
		 * Return the exception.
		 * @param what the description of the bean
		 * @param remedy how to change the bean
		 * @param manager the name of the cache manager that could be left alone instead
		 */
		RuntimeException of(String what, String remedy, @Nullable String manager);

	}

	/** Marks the proxy of a cache manager. */
	public interface Covered {

	}

}
