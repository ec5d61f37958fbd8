package io.github.dqlite4j.hibernate.internal;

import java.lang.reflect.AnnotatedElement;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import org.hibernate.annotations.Generated;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.generator.internal.GeneratedGeneration;
import org.hibernate.id.insert.GetGeneratedKeysDelegate;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Lets Hibernate read an ID with {@link Generated @Generated} from the generated keys.
 * <p>
 * The dialect could declare {@code INSERT ... RETURNING} instead, but Hibernate would
 * then read all generated values that way, and miss those that a trigger sets.
 */
public final class GeneratedIdIntegrator implements Integrator {

	@Override
	public void integrate(Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
		if (metadata.getDatabase().getDialect().getSequenceSupport() != DqliteSequenceSupport.INSTANCE) {
			return;
		}
		for (PersistentClass entity : metadata.getEntityBindings()) {
			Generated annotation = (entity.getSuperclass() == null) ? annotationOfId(entity) : null;
			if (annotation != null && entity.getIdentifier() instanceof BasicValue id) {
				id.setCustomIdGeneratorCreator((context) -> new GeneratedId(annotation));
			}
		}
	}

	private static @Nullable Generated annotationOfId(PersistentClass entity) {
		Property id = entity.getIdentifierProperty();
		return (id != null && entity.hasPojoRepresentation()
				&& id.getGetter(entity.getMappedClass()).getMember() instanceof AnnotatedElement member)
						? member.getAnnotation(Generated.class) : null;
	}

	@SuppressWarnings("serial")
	private static final class GeneratedId extends GeneratedGeneration {

		GeneratedId(Generated annotation) {
			super(annotation);
		}

		@Override
		public GetGeneratedKeysDelegate getGeneratedIdentifierDelegate(EntityPersister persister) {
			return new IdColumnDelegate(persister);
		}

	}

}
