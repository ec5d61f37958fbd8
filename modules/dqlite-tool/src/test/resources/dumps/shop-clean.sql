--
-- PostgreSQL database dump
--

\restrict VEXCwgYRwpjHR3h1WHSvj6mhl1ZoR695nJOTrgdW4dCQM13EIn88GY2ATwuoZqc

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

ALTER TABLE ONLY public."order" DROP CONSTRAINT order_parent_id_fkey;
ALTER TABLE ONLY public."order" DROP CONSTRAINT order_customer_id_fkey;
ALTER TABLE ONLY public.line DROP CONSTRAINT line_order_id_fkey;
DROP TRIGGER customer_touched ON public.customer;
DROP INDEX public.order_customer;
DROP INDEX public.customer_email;
ALTER TABLE ONLY public."order" DROP CONSTRAINT order_pkey;
ALTER TABLE ONLY public.line DROP CONSTRAINT line_pkey;
ALTER TABLE ONLY public.customer DROP CONSTRAINT customer_ref_key;
ALTER TABLE ONLY public.customer DROP CONSTRAINT customer_pkey;
ALTER TABLE public.customer ALTER COLUMN id DROP DEFAULT;
DROP VIEW public.open_order;
DROP TABLE public."order";
DROP SEQUENCE public.ticket_seq;
DROP TABLE public.line;
DROP SEQUENCE public.customer_id_seq;
DROP TABLE public.customer;
DROP FUNCTION public.touch();
DROP TYPE public.order_state;
DROP EXTENSION pgcrypto;
--
-- Name: pgcrypto; Type: EXTENSION; Schema: -; Owner: -
--

CREATE EXTENSION IF NOT EXISTS pgcrypto WITH SCHEMA public;


--
-- Name: EXTENSION pgcrypto; Type: COMMENT; Schema: -; Owner: 
--

COMMENT ON EXTENSION pgcrypto IS 'cryptographic functions';


--
-- Name: order_state; Type: TYPE; Schema: public; Owner: postgres
--

CREATE TYPE public.order_state AS ENUM (
    'new',
    'paid',
    'it''s sent'
);


ALTER TYPE public.order_state OWNER TO postgres;

--
-- Name: touch(); Type: FUNCTION; Schema: public; Owner: postgres
--

CREATE FUNCTION public.touch() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ begin new.changed := now(); return new; end $$;


ALTER FUNCTION public.touch() OWNER TO postgres;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: customer; Type: TABLE; Schema: public; Owner: postgres
--

CREATE TABLE public.customer (
    id bigint NOT NULL,
    ref uuid DEFAULT gen_random_uuid() NOT NULL,
    name character varying(100) NOT NULL,
    email text,
    zip character(5),
    kind character varying(10) DEFAULT 'person'::character varying NOT NULL,
    active boolean DEFAULT true NOT NULL,
    credit numeric(10,2) DEFAULT 0 NOT NULL,
    born date,
    photo bytea,
    prefs jsonb DEFAULT '{}'::jsonb NOT NULL,
    created timestamp with time zone DEFAULT now() NOT NULL,
    changed timestamp without time zone,
    CONSTRAINT customer_kind_check CHECK (((kind)::text = ANY (ARRAY[('person'::character varying)::text, ('company'::character varying)::text]))),
    CONSTRAINT customer_name_check CHECK ((btrim((name)::text) <> ''::text)),
    CONSTRAINT customer_zip_check CHECK ((zip ~ '^[0-9]{5}$'::text))
);


ALTER TABLE public.customer OWNER TO postgres;

--
-- Name: TABLE customer; Type: COMMENT; Schema: public; Owner: postgres
--

COMMENT ON TABLE public.customer IS 'People; and companies';


--
-- Name: customer_id_seq; Type: SEQUENCE; Schema: public; Owner: postgres
--

CREATE SEQUENCE public.customer_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER TABLE public.customer_id_seq OWNER TO postgres;

--
-- Name: customer_id_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: postgres
--

ALTER SEQUENCE public.customer_id_seq OWNED BY public.customer.id;


--
-- Name: line; Type: TABLE; Schema: public; Owner: postgres
--

CREATE TABLE public.line (
    order_id integer NOT NULL,
    "position" smallint NOT NULL,
    quantity integer NOT NULL,
    price numeric(8,2) NOT NULL,
    total numeric(12,2) GENERATED ALWAYS AS (((quantity)::numeric * price)) STORED,
    CONSTRAINT line_quantity_check CHECK ((quantity > 0))
);


ALTER TABLE public.line OWNER TO postgres;

--
-- Name: ticket_seq; Type: SEQUENCE; Schema: public; Owner: postgres
--

CREATE SEQUENCE public.ticket_seq
    START WITH 100
    INCREMENT BY 50
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER TABLE public.ticket_seq OWNER TO postgres;

--
-- Name: order; Type: TABLE; Schema: public; Owner: postgres
--

CREATE TABLE public."order" (
    id integer NOT NULL,
    customer_id bigint NOT NULL,
    parent_id integer,
    state public.order_state DEFAULT 'new'::public.order_state NOT NULL,
    ticket bigint DEFAULT nextval('public.ticket_seq'::regclass),
    weight double precision,
    due time without time zone,
    note text
);


ALTER TABLE public."order" OWNER TO postgres;

--
-- Name: open_order; Type: VIEW; Schema: public; Owner: postgres
--

CREATE VIEW public.open_order AS
 SELECT o.id,
    c.name
   FROM (public."order" o
     JOIN public.customer c ON ((c.id = o.customer_id)))
  WHERE (o.state = 'new'::public.order_state);


ALTER TABLE public.open_order OWNER TO postgres;

--
-- Name: order_id_seq; Type: SEQUENCE; Schema: public; Owner: postgres
--

ALTER TABLE public."order" ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.order_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: customer id; Type: DEFAULT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.customer ALTER COLUMN id SET DEFAULT nextval('public.customer_id_seq'::regclass);


--
-- Data for Name: customer; Type: TABLE DATA; Schema: public; Owner: postgres
--

COPY public.customer (id, ref, name, email, zip, kind, active, credit, born, photo, prefs, created, changed) FROM stdin;
1	123e4567-e89b-12d3-a456-426614174000	Zoë O'Neil	zoe@example.org	01234	person	t	12.50	1990-02-03	\\x00ff	{"a": [1, "x\\ny"]}	2026-01-02 01:04:05.678+00	\N
2	123e4567-e89b-12d3-a456-426614174001	tab\tline\r\nslash\\ ${x};	\N	\N	person	t	0.00	\N	\\x	{}	2026-07-01 00:00:00+00	\N
\.


--
-- Data for Name: line; Type: TABLE DATA; Schema: public; Owner: postgres
--

COPY public.line (order_id, "position", quantity, price) FROM stdin;
1	1	3	1.10
\.


--
-- Data for Name: order; Type: TABLE DATA; Schema: public; Owner: postgres
--

COPY public."order" (id, customer_id, parent_id, state, ticket, weight, due, note) FROM stdin;
2	2	\N	new	150	1e+300	\N	
1	1	2	it's sent	100	0.1	09:30:00	\\.
\.


--
-- Name: customer_id_seq; Type: SEQUENCE SET; Schema: public; Owner: postgres
--

SELECT pg_catalog.setval('public.customer_id_seq', 3, true);


--
-- Name: order_id_seq; Type: SEQUENCE SET; Schema: public; Owner: postgres
--

SELECT pg_catalog.setval('public.order_id_seq', 3, true);


--
-- Name: ticket_seq; Type: SEQUENCE SET; Schema: public; Owner: postgres
--

SELECT pg_catalog.setval('public.ticket_seq', 200, true);


--
-- Name: customer customer_pkey; Type: CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.customer
    ADD CONSTRAINT customer_pkey PRIMARY KEY (id);


--
-- Name: customer customer_ref_key; Type: CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.customer
    ADD CONSTRAINT customer_ref_key UNIQUE (ref);


--
-- Name: line line_pkey; Type: CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.line
    ADD CONSTRAINT line_pkey PRIMARY KEY (order_id, "position");


--
-- Name: order order_pkey; Type: CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public."order"
    ADD CONSTRAINT order_pkey PRIMARY KEY (id);


--
-- Name: customer_email; Type: INDEX; Schema: public; Owner: postgres
--

CREATE UNIQUE INDEX customer_email ON public.customer USING btree (lower(email)) WHERE active;


--
-- Name: order_customer; Type: INDEX; Schema: public; Owner: postgres
--

CREATE INDEX order_customer ON public."order" USING btree (customer_id, id DESC);


--
-- Name: customer customer_touched; Type: TRIGGER; Schema: public; Owner: postgres
--

CREATE TRIGGER customer_touched BEFORE UPDATE ON public.customer FOR EACH ROW EXECUTE FUNCTION public.touch();


--
-- Name: line line_order_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.line
    ADD CONSTRAINT line_order_id_fkey FOREIGN KEY (order_id) REFERENCES public."order"(id);


--
-- Name: order order_customer_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public."order"
    ADD CONSTRAINT order_customer_id_fkey FOREIGN KEY (customer_id) REFERENCES public.customer(id) ON DELETE CASCADE;


--
-- Name: order order_parent_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public."order"
    ADD CONSTRAINT order_parent_id_fkey FOREIGN KEY (parent_id) REFERENCES public."order"(id);


--
-- PostgreSQL database dump complete
--

\unrestrict VEXCwgYRwpjHR3h1WHSvj6mhl1ZoR695nJOTrgdW4dCQM13EIn88GY2ATwuoZqc

