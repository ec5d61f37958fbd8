package io.github.dqlite4j.node;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.internal.Build;
import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.address.AddressChange;
import io.github.dqlite4j.node.internal.address.AddressSelection;
import io.github.dqlite4j.node.internal.address.AdvertisedAddress;
import io.github.dqlite4j.node.internal.address.LoopbackName;
import io.github.dqlite4j.node.internal.archive.ArchiveSettings;
import io.github.dqlite4j.node.internal.archive.Archiver;
import io.github.dqlite4j.node.internal.archive.SnapshotSource;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.directory.VolatileStorage;
import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.node.internal.disk.DiskSpace;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.indexes.IndexUpgrade;
import io.github.dqlite4j.node.internal.libraries.LibraryDirectory;
import io.github.dqlite4j.node.internal.membership.ClusterJoin;
import io.github.dqlite4j.node.internal.membership.Formation;
import io.github.dqlite4j.node.internal.membership.FormerCluster;
import io.github.dqlite4j.node.internal.membership.Handover;
import io.github.dqlite4j.node.internal.membership.LeaderTakeover;
import io.github.dqlite4j.node.internal.membership.MemberCheck;
import io.github.dqlite4j.node.internal.membership.Membership;
import io.github.dqlite4j.node.internal.membership.NodeAgent;
import io.github.dqlite4j.node.internal.membership.OwnCluster;
import io.github.dqlite4j.node.internal.membership.RoleKeeper;
import io.github.dqlite4j.node.internal.memory.NodeMemory;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.repair.DirectoryCheck;
import io.github.dqlite4j.node.internal.repair.FileWatch;
import io.github.dqlite4j.node.internal.repair.PageMender;
import io.github.dqlite4j.node.internal.repair.Rejoin;
import io.github.dqlite4j.node.internal.restore.FirstData;
import io.github.dqlite4j.node.internal.restore.SuccessorCheck;
import io.github.dqlite4j.node.internal.statistics.StatisticsKeeper;
import io.github.dqlite4j.node.internal.transport.EngineAddress;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.PortReservation;
import io.github.dqlite4j.node.internal.transport.RaftCallers;
import io.github.dqlite4j.node.internal.transport.RestoreNotice;
import io.github.dqlite4j.node.internal.transport.TlsTransport;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.Response;

/**
 * Starts the node in a data directory. Checks what it can before it calls the engine, and
 * undoes completed steps if a later one fails.
 */
final class NodeStartup {

	private static final Logger logger = LoggerFactory.getLogger(NodeStartup.class);

	private static final Duration ASSIGN_TIMEOUT = Duration.ofSeconds(30);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

	private final NodeOptions settings;

	private final Admission admission;

	private final @Nullable TlsOptions tls;

	private final @Nullable ArchiveStore store;

	/** Exists if the node writes to an archive. */
	private final @Nullable SuccessorCheck successors;

	private final Engine engine;

	private final DataDirectory directory;

	/** The replacement of a damaged member, until the new one has joined. */
	private @Nullable Rejoin rejoin;

	private @Nullable MemberCheck memberCheck;

	private boolean restored;

	private boolean hasDiverged;

	private NodeStartup(NodeOptions settings, Admission admission, @Nullable TlsOptions tls,
			@Nullable ArchiveStore store, @Nullable SuccessorCheck successors, Engine engine, DataDirectory directory) {
		this.settings = settings;
		this.admission = admission;
		this.tls = tls;
		this.store = store;
		this.successors = successors;
		this.engine = engine;
		this.directory = directory;
	}

	/**
	 * Start a node.
	 * @param settings its settings
	 * @param tls the TLS options, or {@code null} for plain text
	 * @param store the store of its archive, or {@code null} for none
	 * @param disks finds the disk of its directory
	 * @return the node, which runs unless it waits for its data
	 * @throws NodeStartException if it cannot be started; nothing is left behind
	 */
	static DqliteNode run(NodeOptions settings, @Nullable TlsOptions tls, @Nullable ArchiveStore store,
			DiskSpace.Finder disks) throws NodeStartException {
		Admission admission = Admission.of(settings, tls);
		String storageWarning = checkStorage(settings);
		try {
			DqliteNode node = openAndStart(settings, admission, tls, store, disks);
			node.warnOfStorage(storageWarning);
			return node;
		}
		catch (NodeStartException ex) {
			if (ex.reason() != Reason.ADDRESS_IN_USE || configuredAddress(settings) != null) {
				throw ex;
			}
			// Two processes can reserve the same port, and the first to listen gets it.
			// This start finds it in use from the beginning, and so chooses another.
			return openAndStart(settings, admission, tls, store, disks);
		}
	}

	private static @Nullable String checkStorage(NodeOptions settings) throws NodeStartException {
		AdvertisedAddress address = configuredAddress(settings);
		return (address != null && address.listensBeyondLoopback() && !settings.flag(NodeKey.DISPOSABLE))
				? VolatileStorage.check(settings.dataDirectory(), "the node listens on " + address.bind()) : null;
	}

	private static DqliteNode openAndStart(NodeOptions settings, Admission admission, @Nullable TlsOptions tls,
			@Nullable ArchiveStore store, DiskSpace.Finder disks) throws NodeStartException {
		Engine engine = EngineLoader.shared().load(settings.file(NodeKey.LIBRARY), settings.dataDirectory());
		DataDirectory directory = DataDirectory.open(settings.dataDirectory());
		boolean started = false;
		try {
			LibraryDirectory.removeLeftovers(directory.path());
			FirstData.discardUnfinished(directory);
			DirectoryCheck check = checkFiles(directory, settings);
			DiskReserve reserve = directory.reserve(DiskReserve.sizeFor(settings.number(NodeKey.DISK_RESERVE)), disks,
					() -> RaftDirectory.surplus(directory.path()));
			Rejoin rejoin = check.repair();
			SuccessorCheck successors = (store != null && !settings.flag(NodeKey.ARCHIVE_READ_ONLY))
					? SuccessorCheck.begin(store, directory.path()) : null;
			DqliteNode node = new NodeStartup(settings, admission, tls, store, successors, engine, directory)
				.startFirst(rejoin, reserve);
			if (successors != null) {
				successors.whenOutdated(node::stopAsOutdated);
			}
			started = true;
			return node;
		}
		finally {
			if (!started) {
				directory.discard();
			}
		}
	}

	private DqliteNode startFirst(@Nullable Rejoin needed, @Nullable DiskReserve reserve) throws NodeStartException {
		this.rejoin = needed;
		try {
			NodeService service = startChecked();
			this.directory.keep();
			return DqliteNode.running(this.directory, this.engine, service, reserve, again(service.identity()));
		}
		catch (NodeStartException ex) {
			if (needed == null && this.memberCheck != null && this.memberCheck.isSuperseded()) {
				return startFirst(Rejoin.superseded(this.directory), reserve);
			}
			if (needed == null || ex.reason() != Reason.JOIN_FAILED) {
				throw ex;
			}
			return DqliteNode.waiting(this.directory, this.engine, needed.successor(), ex, reserve,
					again(needed.successor()));
		}
	}

	private NodeStartup again(NodeIdentity identity) {
		NodeStartup again = new NodeStartup(this.settings.with(NodeKey.ADDRESS, identity.address()), this.admission,
				this.tls, this.store, this.successors, this.engine, this.directory);
		again.rejoin = this.rejoin;
		return again;
	}

	/**
	 * Start the node in its directory, which stays locked if the start fails.
	 * @return the running service
	 * @throws NodeStartException if it cannot be started
	 */
	NodeService start() throws NodeStartException {
		if (this.rejoin != null && this.rejoin.isNeedless()) {
			logger.info("The files in {} can be read again, and the dqlite node starts with them",
					this.directory.path());
			this.rejoin = null;
		}
		if (this.rejoin == null) {
			this.rejoin = this.hasDiverged ? Rejoin.diverged(this.directory)
					: checkFiles(this.directory, this.settings).repair();
			this.hasDiverged = false;
		}
		return startChecked();
	}

	/**
	 * Have the next start get the data from the other members, because a page differs
	 * from theirs. This is not stored: a new process finds it again when it applies the
	 * log.
	 */
	void noteDivergence() {
		this.hasDiverged = true;
	}

	private NodeService startChecked() throws NodeStartException {
		Transport transport = this.admission.newTransport();
		boolean started = false;
		try {
			NodeService service = start(transport);
			started = true;
			if (this.rejoin != null) {
				this.rejoin.finish();
				this.rejoin = null;
			}
			return service;
		}
		finally {
			if (!started) {
				transport.close();
			}
		}
	}

	private NodeService start(Transport transport) throws NodeStartException {
		Deadline deadline = Deadline.within(this.settings.time(NodeKey.JOIN_TIMEOUT));
		AdvertisedAddress configured = configuredAddress(this.settings);
		List<NodeAddress> join = parse(this.settings.list(NodeKey.JOIN));
		NodeIdentity stored = this.directory.readIdentity();
		AddressSelection selection = new AddressSelection(this.directory, stored, configured);
		LoopbackName loopback = null;
		try (PortReservation port = selection.reserve()) {
			AdvertisedAddress address = selection.select(port);
			transport.check(address.address());
			List<NodeAddress> peers = join.stream().filter((peer) -> !address.isSameAs(peer)).distinct().toList();
			loopback = LoopbackName.of(address, this.settings.text(NodeKey.BIND));
			if (loopback != null) {
				loopback.check(peers);
			}
			if (this.rejoin != null) {
				peers = this.rejoin.run(peers, transport);
				stored = this.directory.readIdentity();
			}
			NodeLauncher launcher = new NodeLauncher(this.engine, this.settings, transport);
			NodeIdentity identity = identify(stored, address, configured != null, peers, deadline, launcher);
			EngineAddress listen = transport.engineAddress(address.bind());
			Archiver.prepareSpool(this.directory.path(),
					(this.successors != null) ? new ClusterFile(this.directory.path()).identity() : null);
			NativeNode node = launcher.launch(this.directory.path(), identity, listen);
			boolean serves = false;
			try {
				transport.open(address.bind());
				NodeService service = serve(identity, address, listen, node, peers, deadline, transport);
				serves = true;
				return service;
			}
			finally {
				if (!serves) {
					node.close();
				}
			}
		}
		catch (NodeStartException ex) {
			throw (loopback != null) ? loopback.explain(ex, join) : ex;
		}
	}

	private static List<NodeAddress> parse(List<String> join) throws NodeStartException {
		List<NodeAddress> addresses = new ArrayList<>();
		for (String address : join) {
			try {
				addresses.add(NodeAddress.parse(address));
			}
			catch (IllegalArgumentException ex) {
				throw new NodeStartException(Reason.ADDRESS_NOT_USABLE,
						"The address '" + address + "' of a member to join is malformed: " + ex.getMessage() + ".",
						"Give the addresses of members as host:port, such as 10.0.0.2:9001.", ex);
			}
		}
		return addresses;
	}

	/**
	 * Return the identity of the node, or create one. It is on disk before other nodes
	 * learn of it.
	 */
	private NodeIdentity identify(@Nullable NodeIdentity stored, AdvertisedAddress address, boolean isConfigured,
			List<NodeAddress> peers, Deadline deadline, NodeLauncher launcher) throws NodeStartException {
		FirstData data = new FirstData(this.settings.get(NodeKey.RESTORE), this.store, isArchiveReadOnly(),
				this.directory);
		boolean isUndecided = stored == null || stored.id() == NodeIdentity.FOUNDER && stored.state() == State.CREATED
				&& this.directory.removeUnfinishedBootstrap();
		if (stored == null || isUndecided && (!peers.isEmpty() || data.isConfigured())) {
			if (peers.isEmpty() && isConfigured) {
				Transport transport = launcher.transport();
				new FormerCluster(new RaftCallers((transport instanceof TlsTransport) ? this.tls : null), transport)
					.requireNone(address.address(), address.bind(), address::isSameAs);
			}
			boolean founds = peers.isEmpty()
					|| isConfigured && new Formation(address.address(), peers, launcher.transport()).isFounder(deadline,
							this.settings.time(NodeKey.JOIN_TIMEOUT));
			NodeIdentity identity = new NodeIdentity(founds ? NodeIdentity.FOUNDER : NodeIdentity.newId(),
					address.toString(), !isConfigured, State.CREATED);
			new ClusterFile(this.directory.path()).begin(founds);
			this.directory.writeIdentity(identity);
			if (founds) {
				this.restored = found(data, identity, address);
				logger.info("Creating a new dqlite database in {}", this.directory.path());
			}
			else {
				data.logUnused();
			}
			return identity;
		}
		data.logUnused();
		if (stored.state() == State.MOVING || !stored.address().equals(address.toString())) {
			return new AddressChange(this.engine, this.directory).apply(stored, address, !isConfigured);
		}
		return stored;
	}

	/**
	 * Give the founder its data, and tell the others to wait for that.
	 */
	private boolean found(FirstData data, NodeIdentity founder, AdvertisedAddress address) throws NodeStartException {
		RestoreNotice notice = null;
		try {
			notice = data.isConfigured() ? new RestoreNotice(address.bind()) : null;
		}
		catch (IOException ex) {
			logger.warn("The other nodes can't be told to wait for the restore: {}", ex.getMessage());
		}
		try {
			return data.found(founder, hasJoin());
		}
		finally {
			if (notice != null) {
				notice.close();
			}
		}
	}

	private boolean isArchiveReadOnly() {
		return this.settings.flag(NodeKey.ARCHIVE_READ_ONLY);
	}

	private static @Nullable AdvertisedAddress configuredAddress(NodeOptions settings) throws NodeStartException {
		return AdvertisedAddress.configured(settings.text(NodeKey.ADDRESS), settings.text(NodeKey.BIND));
	}

	private static DirectoryCheck checkFiles(DataDirectory directory, NodeOptions settings) throws NodeStartException {
		AdvertisedAddress configured = directory.isFresh() ? null : configuredAddress(settings);
		return DirectoryCheck.of(directory, (configured != null) ? configured.toString() : null,
				!settings.list(NodeKey.JOIN).isEmpty());
	}

	private boolean hasJoin() {
		return !this.settings.list(NodeKey.JOIN).isEmpty();
	}

	private NodeService serve(NodeIdentity identity, AdvertisedAddress address, NodeEndpoint own, NativeNode node,
			List<NodeAddress> peers, Deadline deadline, Transport transport) throws NodeStartException {
		OwnCluster cluster = new OwnCluster(new ClusterFile(this.directory.path()), node::setCluster);
		Membership membership = new Membership(identity, cluster, peers, this.directory.membersFile(), transport);
		if (address.listensBeyondLoopback()) {
			membership.requireJoin();
		}
		IndexUpgrade indexes = new IndexUpgrade(identity.id(), own, this.directory.path(), this.engine.version(),
				transport);
		setWeight(identity, own);
		if (identity.state() == State.MEMBER) {
			this.memberCheck = new MemberCheck(identity, this.directory, membership);
			this.memberCheck.run(own);
		}
		else {
			join(identity, own, membership, peers, deadline, transport);
			if (!this.restored) {
				indexes.skip();
			}
		}
		LeaderTakeover takeover = new LeaderTakeover(identity, own, this.directory.path(), membership, transport,
				indexes::afterOldLeader);
		Response.Leader named = takeover.atStart().orElse(null);
		cluster.replicate(identity.id(), own);
		RoleKeeper roles = new RoleKeeper(identity.id(), this.settings.rolePolicy(),
				new NodeClient(own, ASSIGN_TIMEOUT), transport);
		NodeAgent agent = new NodeAgent(identity, own,
				() -> NodeMemory.problem(new NodeClient(own, ANSWER_TIMEOUT), this.directory.path()), membership,
				takeover, roles, transport, this.settings.time(NodeKey.ROLES_INTERVAL));
		StatisticsKeeper statistics = new StatisticsKeeper(identity.id(), own);
		boolean serves = false;
		try {
			agent.awaitLogFormat(named, deadline);
			agent.start();
			indexes.atStart(deadline);
			statistics.start();
			ClusterIdentity known = cluster.identity();
			logger.info("Started dqlite node {} at {} in {} ({}), built from commit {}", identity.displayId(),
					identity.address(), this.directory.path(),
					(known != null) ? "cluster " + known : "its cluster has no identity yet", Build.commit());
			NodeService service = new NodeService(identity, node, new FileWatch(this.directory.path(), node),
					new PageMender(identity.id(), own, node, transport), transport, agent, membership,
					new Handover(identity, own, transport), indexes, statistics, startArchiver(own, membership, node));
			serves = true;
			return service;
		}
		finally {
			if (!serves) {
				agent.close();
				indexes.close();
				statistics.close();
			}
		}
	}

	private @Nullable Archiver startArchiver(NodeEndpoint own, Membership membership, NativeNode node) {
		if (this.successors == null) {
			if (this.store != null) {
				logger.info("Nothing is archived to {}, because archive-read-only is set", this.store);
			}
			Archiver.removeSpool(this.directory.path());
			return null;
		}
		ArchiveSettings archive = new ArchiveSettings(this.successors.checkedStore(),
				this.settings.time(NodeKey.ARCHIVE_INTERVAL), this.settings.time(NodeKey.ARCHIVE_RETENTION),
				this.settings.number(NodeKey.ARCHIVE_SPOOL), this.settings.number(NodeKey.DISK_RESERVE));
		Archiver archiver = new Archiver(archive, this.directory.path(), own, membership.cluster()::identity,
				() -> !hasJoin() && membership.members().size() > 1,
				new SnapshotSource(node::exportSnapshot, node::replaceSnapshot, node::requestSnapshot), node::holdParts,
				node::setArchiveState);
		archiver.start();
		return archiver;
	}

	private void setWeight(NodeIdentity identity, NodeEndpoint own) throws NodeStartException {
		try {
			new NodeClient(own, ANSWER_TIMEOUT).setWeight(this.settings.number(NodeKey.WEIGHT));
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.ENGINE_FAILED, "The dqlite node " + identity.displayId()
					+ " runs but does not answer at " + own + ": " + ex.getMessage() + ".", "Start it again.", ex);
		}
	}

	private void join(NodeIdentity identity, NodeEndpoint own, Membership membership, List<NodeAddress> peers,
			Deadline deadline, Transport transport) throws NodeStartException {
		if (identity.id() != NodeIdentity.FOUNDER) {
			if (peers.isEmpty()) {
				throw new NodeStartException(Reason.JOIN_FAILED,
						"The dqlite node in " + this.directory.path()
								+ " has not joined a cluster yet, and no address of a member is configured.",
						"Configure the addresses of members to join, or choose an empty data directory for a node that"
								+ " founds a cluster.");
			}
			ClusterJoin join = new ClusterJoin(identity, own, membership.cluster(), peers, this.settings.rolePolicy(),
					transport);
			try {
				membership.update(join.run(deadline, this.settings.time(NodeKey.JOIN_TIMEOUT)));
			}
			finally {
				if (join.mayHaveAdded()) {
					this.directory.keep();
				}
			}
		}
		this.directory.writeIdentity(identity.in(State.MEMBER));
	}

}
