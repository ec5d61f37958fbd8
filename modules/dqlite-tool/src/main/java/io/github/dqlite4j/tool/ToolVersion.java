package io.github.dqlite4j.tool;

import io.github.dqlite4j.client.internal.Build;
import picocli.CommandLine.IVersionProvider;

/**
 * The version of the tool from the manifest of its jar, and the commit of the build.
 */
final class ToolVersion implements IVersionProvider {

	@Override
	public String[] getVersion() {
		String version = ToolVersion.class.getPackage().getImplementationVersion();
		return new String[] {
				"dqlite " + ((version != null) ? version : "(development)") + ", built from commit " + Build.commit() };
	}

}
