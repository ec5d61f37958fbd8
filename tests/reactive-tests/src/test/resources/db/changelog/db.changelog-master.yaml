databaseChangeLog:
  - changeSet:
      id: changed
      author: test
      changes:
        - sql:
            sql: create table changed as select 7 as id
