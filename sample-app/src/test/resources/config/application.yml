server:
  address: 127.0.0.1
spring:
  datasource:
    dqlite:
      node:
        data-dir: target/dqlite/${spring.application.pid} # empty for every run of the tests
  test:
    database:
      replace: none
