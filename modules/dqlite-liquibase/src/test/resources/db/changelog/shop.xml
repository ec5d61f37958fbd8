<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
		xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
			http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">

	<property name="now" value="now()" dbms="postgresql"/>
	<property name="now" value="current_timestamp" dbms="dqlite"/>

	<changeSet id="1" author="ada">
		<createTable tableName="category" remarks="kinds of products">
			<column name="code" type="char(3)">
				<constraints primaryKey="true"/>
			</column>
			<column name="name" type="nvarchar(50)">
				<constraints nullable="false" unique="true" uniqueConstraintName="uc_category_name"/>
			</column>
		</createTable>
		<createTable tableName="product">
			<column name="id" type="bigint" autoIncrement="true" startWith="1000">
				<constraints primaryKey="true" nullable="false"/>
			</column>
			<column name="category_code" type="char(3)">
				<constraints foreignKeyName="fk_product_category" references="category(code)" deleteCascade="true"/>
			</column>
			<column name="name" type="varchar(255)" remarks="as on the label">
				<constraints nullable="false"/>
			</column>
			<column name="price" type="decimal(10,2)" defaultValueNumeric="0"/>
			<column name="weight" type="double"/>
			<column name="amount" type="int"/>
			<column name="small" type="smallint"/>
			<column name="listed" type="boolean" defaultValueBoolean="true">
				<constraints nullable="false"/>
			</column>
			<column name="added" type="timestamp" defaultValueComputed="${now}"/>
			<column name="sold_at" type="timestamp with time zone"/>
			<column name="built" type="date" defaultValueDate="2026-01-31"/>
			<column name="opens" type="time"/>
			<column name="description" type="clob"/>
			<column name="picture" type="blob"/>
			<column name="token" type="uuid"/>
			<column name="details" type="json"/>
			<column name="order" type="java.sql.Types.INTEGER"/>
		</createTable>
		<createIndex indexName="idx_product_name" tableName="product">
			<column name="name"/>
			<column name="price" descending="true"/>
		</createIndex>
		<createSequence sequenceName="invoice_seq" startValue="100" incrementBy="50"/>
		<createSequence sequenceName="ticket_seq" minValue="10" maxValue="99" cycle="true"/>
		<createView viewName="cheap">SELECT id, name FROM product WHERE price &lt; 10</createView>
	</changeSet>

	<changeSet id="2" author="ada" context="test">
		<loadData file="categories.csv" relativeToChangelogFile="true" tableName="category"/>
		<insert tableName="product">
			<column name="category_code" value="PEN"/>
			<column name="name" value="Bob's pen"/>
			<column name="price" valueNumeric="1.50"/>
			<column name="details" value="1.10"/>
			<column name="listed" valueBoolean="false"/>
			<column name="added" valueDate="2026-03-01T10:15:30"/>
		</insert>
		<loadUpdateData file="more-categories.csv" relativeToChangelogFile="true" tableName="category" primaryKey="code"/>
		<update tableName="product">
			<column name="amount" valueNumeric="5"/>
			<where>name LIKE '%pen'</where>
		</update>
	</changeSet>

	<changeSet id="3" author="ada">
		<tagDatabase tag="1.0"/>
	</changeSet>

	<changeSet id="4" author="ada">
		<preConditions onFail="HALT">
			<tableExists tableName="product"/>
			<columnExists tableName="product" columnName="price"/>
			<indexExists indexName="idx_product_name"/>
			<primaryKeyExists tableName="product"/>
			<foreignKeyConstraintExists foreignKeyTableName="product" foreignKeyName="fk_product_category"/>
			<sequenceExists sequenceName="invoice_seq"/>
			<viewExists viewName="cheap"/>
			<not>
				<tableExists tableName="invoice"/>
			</not>
			<sqlCheck expectedResult="0">SELECT count(*) FROM product WHERE price &lt; 0</sqlCheck>
			<dbms type="dqlite"/>
		</preConditions>
		<createView viewName="cheap" replaceIfExists="true">SELECT id, name FROM product WHERE price &lt; 5</createView>
		<sql splitStatements="false">
			CREATE TRIGGER product_listed AFTER UPDATE OF listed ON product BEGIN
				UPDATE product SET amount = 0 WHERE id = new.id;
			END
		</sql>
		<setTableRemarks tableName="product" remarks="for sale"/>
		<setColumnRemarks tableName="product" columnName="price" remarks="with tax"/>
		<addLookupTable existingTableName="product" existingColumnName="name" newTableName="label" newColumnName="label"
				constraintName="fk_product_label"/>
		<rollback>
			<sql>DROP TRIGGER product_listed</sql>
			<dropForeignKeyConstraint baseTableName="product" constraintName="fk_product_label"/>
			<dropTable tableName="label"/>
		</rollback>
	</changeSet>

	<changeSet id="5" author="ada">
		<addColumn tableName="product">
			<column name="supplier" type="varchar(20)" value="unknown"/>
		</addColumn>
		<renameColumn tableName="product" oldColumnName="weight" newColumnName="kilograms"/>
		<addNotNullConstraint tableName="product" columnName="supplier"/>
		<addUniqueConstraint tableName="product" columnNames="name, supplier" constraintName="uc_product"/>
		<addDefaultValue tableName="product" columnName="amount" defaultValueNumeric="1"/>
	</changeSet>
</databaseChangeLog>
