databaseChangeLog:
  - changeSet:
      id: 1
      author: ada
      changes:
        - createTable:
            tableName: customer
            columns:
              - column:
                  name: id
                  type: bigint
                  autoIncrement: true
                  constraints:
                    primaryKey: true
                    nullable: false
              - column:
                  name: name
                  type: varchar(50)
                  constraints:
                    nullable: false
  - changeSet:
      id: 2
      author: ada
      changes:
        - createTable:
            tableName: invoice
            columns:
              - column:
                  name: customer_id
                  type: bigint
        - addForeignKeyConstraint:
            baseTableName: invoice
            baseColumnNames: customer_id
            constraintName: fk_invoice_customer
            referencedTableName: customer
            referencedColumnNames: id
        - addColumn:
            tableName: customer
            columns:
              - column:
                  name: email
                  type: varchar(100)
