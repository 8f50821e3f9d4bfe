"""The driver for Redis and Valkey: one primary and its replicas, without Sentinel.

It does what an operator's tooling would do in the database's place:

1. After a promotion it points every other server at the new primary, as soon as the two can reach each other.
   With `old-primary: stays` it leaves a former primary alone, which is what Redis does by itself.
2. It numbers the promotions, because Redis has no epochs.
3. For synchronous replication it follows each write with `WAIT` on the same connection. If too few replicas confirm,
   the write is indeterminate: it stays on the primary, where reads can see it.
4. It counts writes in an extra key, so that screens can show a replica's lag in writes instead of bytes.
5. It restarts a wiped server as a replica. Restarted as a primary, it would erase the others.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from functools import partial
from typing import Any

import trio
from coredis.connection import UnixDomainSocketConnection, UnixDomainSocketLocation
from coredis.exceptions import BusyLoadingError, RedisError, ResponseError

from capgame.errors import sanitize, shorten
from capgame.game.real.driver import Deployment, Driver, NotExecuted, RequestError, retry_until
from capgame.game.real.proxy import LOOPBACK, Route, open_proxy
from capgame.i18n import Reason, ReasonCode
from capgame.strategies.primary_backup.knobs import MIN_REPLICAS, OLD_PRIMARY, PERSISTENCE, required_acks
from capgame.strategies.primary_backup.persistence import SNAPSHOT_INTERVAL_US
from capgame.strategies.strategy import NodeStatus
from capgame.values.sequential import INITIAL_VALUE
from capgame.values.units import SECOND_US

SOCKET = "redis.sock"
NO_PRIMARY = ""  # the primary of a cluster that has none
MAX_LAG_S = 2  # for `min-replicas`; replicas report once a second
WRITE_COUNT_KEY = "capgame write count"  # a level's keys have no spaces
COMPARE_AND_SET = """
local current = redis.call('GET', KEYS[1]) or '0'
if current == ARGV[1] then redis.call('SET', KEYS[1], ARGV[2]) end
return current
"""


class RedisDriver(Driver):
    forwards = False
    follower_role = "backup"

    def __init__(self, deployment: Deployment) -> None:
        super().__init__(deployment)
        self._primary = deployment.first_leader  # the node that was promoted last
        self._follows = dict.fromkeys(self.names, self._primary)  # a primary follows itself; survives restarts
        self._epochs = {self._primary: 1}  # the number of each node's latest promotion
        self._ports: dict[tuple[str, str], int] = {}  # (replica, primary) -> the port of their proxy
        self._idle: dict[str, list[UnixDomainSocketConnection]] = {name: [] for name in self.names}
        self._min_replicas = dict.fromkeys(self.names, 0)  # the value that each running server has
        self._role_change = {name: trio.Lock() for name in self.names}

    async def open_proxies(self) -> None:
        deployment = self.deployment
        for primary, folder in deployment.folders.items():
            for replica in self._others(primary):
                route = Route(primary, folder / SOCKET, partial(_always, replica), self._replication_lag_s)
                self._ports[replica, primary] = await open_proxy(deployment.nursery, deployment.links, route)
        # A replica needs an address to follow. This proxy leads to a socket that does not exist.
        for name, folder in deployment.folders.items():
            route = Route(NO_PRIMARY, folder / "nobody.sock", partial(_always, name))
            self._ports[name, NO_PRIMARY] = await open_proxy(deployment.nursery, deployment.links, route)

    def _others(self, name: str) -> list[str]:
        return [other for other in self.names if other != name]

    @property
    def _required_acks(self) -> int:
        return required_acks(self.deployment.knobs, len(self.names) - 1)

    def _replication_lag_s(self, primary: str, replica: str) -> float:
        """Return the level's `lag` for a replica. As in the simulator, those that writes wait for have none."""
        lag_us, links = self.deployment.lag_us, self.deployment.links
        if links.cluster is None or not lag_us.get(replica):
            return 0
        ranked = sorted(
            self._others(primary), key=lambda name: (not links.is_connected(primary, name), lag_us.get(name, 0))
        )
        return 0 if replica in ranked[: self._required_acks] else lag_us[replica] / SECOND_US

    def command(self, name: str) -> list[str]:
        # Redis saves once more than this many whole seconds have passed.
        snapshots = {"save": f"{SNAPSHOT_INTERVAL_US // SECOND_US - 1} 1", "appendonly": "no"}
        append_only = {"save": "", "appendonly": "yes", "appendfsync": "always"}
        settings = {
            "port": "0",
            "unixsocket": SOCKET,
            **(snapshots if self._uses_snapshots else append_only),
            "min-replicas-max-lag": str(MAX_LAG_S),
            "repl-diskless-sync-delay": "0",
            "replica-announce-ip": name,  # only for the primary's log
        }
        if (primary := self._follows[name]) != name:
            settings["replicaof"] = f"{LOOPBACK} {self._ports[name, primary]}"
        # One argument per word: Redis 6.2 silently ignores `--save "9 1"`.
        words = (word for key, value in settings.items() for word in (f"--{key}", *value.split(" ")))
        return [self.deployment.program, *words]

    @property
    def _uses_snapshots(self) -> bool:
        return PERSISTENCE.of(self.deployment.knobs) == "snapshot"

    def prepare_restart(self, name: str, *, wiped: bool) -> None:
        self._min_replicas[name] = 0
        if wiped and name == self._primary:
            self._primary = NO_PRIMARY
        if wiped or self._uses_snapshots:
            self._follows[name] = self._primary

    async def wait_ready(self) -> str:
        await retry_until(self._is_replicating)
        info = await self._info(self._primary, "server")
        if "valkey_version" in info:
            return f"Valkey {info['valkey_version']}"
        return f"Redis {info['redis_version']}"

    async def _is_replicating(self) -> bool:
        replicas = len(self.names) - 1
        async with self._connection(self._primary) as connection:
            await _call(connection, "SET", WRITE_COUNT_KEY, 0)
            return bool(await _call(connection, "WAIT", replicas, 100) == replicas)

    async def status(self, name: str) -> NodeStatus:
        async with self._role_change[name]:
            info = await self._info(name, "replication")
        (writes,) = await self.read(name, [WRITE_COUNT_KEY], local=True)
        leads = info["role"] == "master"
        followed = (primary for (_, primary), port in self._ports.items() if str(port) == info.get("master_port"))
        primary = name if leads else next(followed)
        role = "primary" if leads else self.follower_role
        return NodeStatus(role, leads, self._epochs.get(primary, 0), writes, log_from=writes, leader=primary or None)

    async def read(self, name: str, keys: Sequence[str], *, local: bool) -> list[int]:  # noqa: ARG002
        async with self._connection(name) as connection:  # every read in Redis is local
            return [int(value or INITIAL_VALUE) for value in await _call(connection, "MGET", *keys)]

    async def write(self, name: str, key: str, value: int) -> None:
        await self._update(name, "SET", key, value)

    async def compare_and_set(self, name: str, key: str, expected: int, value: int) -> int:
        return int(await self._update(name, "EVAL", COMPARE_AND_SET, 1, key, expected, value))

    async def _update(self, name: str, *command: str | int) -> Any:
        acks = self._required_acks
        async with self._connection(name) as connection:
            await self._update_min_replicas(name, connection)
            result = await _call(connection, *command)
            try:
                await _call(connection, "INCR", WRITE_COUNT_KEY)
                timeout_ms = round(self.deployment.timeout_s * 1000)
                confirmed = await _call(connection, "WAIT", acks, timeout_ms) if acks else 0
            except NotExecuted as error:  # the write itself was executed
                raise RequestError(str(error)) from None
        if confirmed < acks:
            raise RequestError(Reason(ReasonCode.NO_ANSWER, node=name))
        return result

    async def _update_min_replicas(self, name: str, connection: UnixDomainSocketConnection) -> None:
        """Pass the knob's value to a server before a write, if it has been tuned or the server has restarted."""
        count = MIN_REPLICAS.of(self.deployment.knobs)
        if self._min_replicas[name] != count:
            await _call(connection, "CONFIG", "SET", "min-replicas-to-write", count)
            self._min_replicas[name] = count

    async def appoint(self, name: str) -> None:
        async with self._role_change[name], self._connection(name) as connection:
            await _call(connection, "REPLICAOF", "NO", "ONE")
            self._primary = self._follows[name] = name
            self._epochs[name] = max(self._epochs.values()) + 1
        for other in self._others(name):
            self.deployment.nursery.start_soon(retry_until, partial(self._repoint, other))

    async def _repoint(self, name: str) -> bool:
        """Make a server follow the current primary, if it can reach it. Return whether it now does."""
        async with self._role_change[name]:
            primary = self._primary
            if self._must_repoint(name) and self.deployment.links.is_connected(name, primary):
                async with self._connection(name) as connection:
                    await _call(connection, "REPLICAOF", LOOPBACK, self._ports[name, primary])
                self._follows[name] = primary
        return self._follows[name] == self._primary

    def _must_repoint(self, name: str) -> bool:
        stays = self._follows[name] == name and OLD_PRIMARY.of(self.deployment.knobs) == "stays"
        return self._primary not in (NO_PRIMARY, self._follows[name]) and not stays

    async def has_converged(self) -> bool:
        if any(map(self._must_repoint, self.names)):
            return False
        infos = {name: await self._info(name, "replication") for name in self.names}
        positions = {name: (info["master_replid"], info["master_repl_offset"]) for name, info in infos.items()}
        return all(
            infos[name].get("master_link_status") == "up" and positions[name] == positions[primary]
            for name, primary in self._follows.items()
            if name != primary and self._follows.get(primary) == primary
        )

    async def aclose(self) -> None:
        """Do nothing: each connection is a task in the nursery, and closes when that is cancelled."""

    async def _info(self, name: str, section: str) -> dict[str, str]:
        async with self._connection(name) as connection:
            lines = (await _call(connection, "INFO", section)).splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)

    @asynccontextmanager
    async def _connection(self, name: str) -> AsyncIterator[UnixDomainSocketConnection]:
        """Lend a connection to one request. `WAIT` blocks a connection, so they cannot be shared."""
        idle = self._idle[name]
        while idle and not idle[-1].usable:
            idle.pop()
        connection = idle.pop() if idle else await self._connect(name)
        try:
            yield connection
        except NotExecuted:
            idle.append(connection)
            raise
        except RedisError:
            connection.invalidate()
            raise RequestError(Reason(ReasonCode.NO_ANSWER, node=name)) from None
        except BaseException:
            connection.invalidate()
            raise
        idle.append(connection)

    async def _connect(self, name: str) -> UnixDomainSocketConnection:
        location = UnixDomainSocketLocation(str(self.deployment.folders[name] / SOCKET))
        connection = UnixDomainSocketConnection(location, decode_responses=True)
        try:
            await self.deployment.nursery.start(connection.run)
        except RedisError:
            raise NotExecuted(Reason(ReasonCode.CANNOT_REACH, node=name)) from None
        return connection


async def _call(connection: UnixDomainSocketConnection, *command: str | int) -> Any:
    """Run one command. Raises NotExecuted if the server rejects it, and RedisError if the connection fails."""
    name, *arguments = command
    try:
        return await connection.create_request(str(name).encode(), *arguments)
    except (ResponseError, BusyLoadingError) as error:
        raise NotExecuted(shorten(sanitize(str(error)))) from None


def _always(name: str, _: bytes) -> str:
    return name
