package io.github.dqlite4j.spring.boot.autoconfigure.libraries.internal;

import java.util.Map;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Lets Quartz expect other instances on its tables, unless the application says
 * otherwise. By its own defaults, each instance takes the running jobs of the others for
 * lost when it starts, and two can fire the same trigger.
 */
final class QuartzDefaults implements BeanPostProcessor {

	static final String PROPERTIES = "org.springframework.boot.quartz.autoconfigure.QuartzProperties";

	private static final String STORE = "org.quartz.jobStore.";

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean.getClass().getName().equals(PROPERTIES)) {
			BeanWrapper quartz = new BeanWrapperImpl(bean);
			if ("JDBC".equals(String.valueOf(quartz.getPropertyValue("jobStoreType")))
					&& quartz.getPropertyValue("properties") instanceof Map<?, ?> given && isForTables(given)) {
				setIfAbsent(quartz, STORE + "isClustered", "true");
				setIfAbsent(quartz, STORE + "acquireTriggersWithinLock", "true");
				setIfAbsent(quartz, "org.quartz.scheduler.instanceId", "AUTO");
			}
		}
		return bean;
	}

	/**
	 * A store of another kind would refuse the properties.
	 */
	private static boolean isForTables(Map<?, ?> given) {
		Object store = given.get(STORE + "class");
		return store == null || store.toString().matches(".*\\.(LocalDataSourceJobStore|JobStoreTX|JobStoreCMT)");
	}

	private static void setIfAbsent(BeanWrapper quartz, String key, String value) {
		String path = "properties[" + key + "]";
		if (quartz.getPropertyValue(path) == null) {
			quartz.setPropertyValue(path, value);
		}
	}

}
