package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import io.github.dqlite4j.versions.Author;

import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;

/**
 * Uses the authenticated user as the author.
 *
 * @param otherwise the author if no user is authenticated
 */
record SecurityAuthorProvider(Author otherwise) implements AuthorProvider {

	@Override
	public Author getAuthor() {
		return authorOf(SecurityContextHolder.getContext());
	}

	Author authorOf(SecurityContext context) {
		Authentication authentication = context.getAuthentication();
		boolean known = authentication != null && authentication.isAuthenticated()
				&& !(authentication instanceof AnonymousAuthenticationToken);
		return known ? new Author(authentication.getName(), "") : this.otherwise;
	}

}
