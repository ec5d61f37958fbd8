package io.github.dqlite4j.libraries;

import java.util.Date;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.provisioning.JdbcUserDetailsManager;
import org.springframework.security.web.authentication.rememberme.JdbcTokenRepositoryImpl;
import org.springframework.security.web.authentication.rememberme.PersistentRememberMeToken;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Security: users and remember-me tokens, with the schema that it ships.
 */
@LibraryTest({ "libraries=", "spring.sql.init.mode=always",
		"spring.sql.init.schema-locations=classpath:org/springframework/security/core/userdetails/jdbc/users.ddl" })
class SecurityTests {

	@Autowired
	private DataSource dataSource;

	@Test
	void managesUsers() {
		JdbcUserDetailsManager users = new JdbcUserDetailsManager(this.dataSource);
		users.createUser(User.withUsername("ada").password("{noop}1").roles("ADMIN", "USER").build());
		users.updateUser(User.withUsername("ada").password("{noop}2").roles("USER").disabled(true).build());
		UserDetails ada = users.loadUserByUsername("ada");
		assertThat(ada.getPassword()).isEqualTo("{noop}2");
		assertThat(ada.isEnabled()).isFalse();
		assertThat(ada.getAuthorities()).singleElement().hasToString("ROLE_USER");
		users.deleteUser("ada");
		assertThat(users.userExists("ada")).isFalse();
	}

	@Test
	void remembersLogins() {
		JdbcTokenRepositoryImpl tokens = new JdbcTokenRepositoryImpl();
		tokens.setDataSource(this.dataSource);
		tokens.setCreateTableOnStartup(true);
		tokens.afterPropertiesSet();
		Date now = new Date();
		tokens.createNewToken(new PersistentRememberMeToken("ada", "series", "first", now));
		tokens.updateToken("series", "second", now);
		PersistentRememberMeToken token = tokens.getTokenForSeries("series");
		assertThat(token).isNotNull();
		assertThat(token.getTokenValue()).isEqualTo("second");
		assertThat(token.getDate()).hasSameTimeAs(now);
		tokens.removeUserTokens("ada");
		assertThat(tokens.getTokenForSeries("series")).isNull();
	}

}
