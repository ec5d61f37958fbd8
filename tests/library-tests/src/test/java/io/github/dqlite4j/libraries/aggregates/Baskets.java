package io.github.dqlite4j.libraries.aggregates;

import org.springframework.data.repository.ListCrudRepository;
import org.springframework.data.repository.PagingAndSortingRepository;

interface Baskets extends ListCrudRepository<Basket, Long>, PagingAndSortingRepository<Basket, Long> {

}
