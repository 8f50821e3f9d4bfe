"""The etcd driver, for version 3.4 and later. It uses the JSON gateway, because grpcio does not work with trio.

Every error from etcd leaves a write indeterminate: the proposal may be in a log, and may still commit.
"""

from __future__ import annotations

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Sequence
from typing import Any

import httpcore

from capgame.errors import sanitize, shorten
from capgame.game.real.driver import Deployment, Driver, NotExecuted, RequestError, retry_until
from capgame.game.real.proxy import LOOPBACK, Route, open_proxy
from capgame.i18n import Reason, ReasonCode
from capgame.strategies.strategy import NodeStatus
from capgame.values.sequential import INITIAL_VALUE

# etcd requires a Unix socket's name to have the form host:port.
CLIENT_SOCKET, PEER_SOCKET = "localhost:1", "localhost:2"
ORIGIN = httpcore.Origin(b"http", b"localhost", 80)
PEER_URL_HEADER = re.compile(rb"\r\nX-PeerURLs: (\S+)", re.IGNORECASE)  # on all Raft traffic, but not on health probes
MAX_TXN_OPERATIONS = 128  # etcd's default limit
HEARTBEATS_PER_TIMEOUT = 10

Json = dict[str, Any]


class EtcdDriver(Driver):
    forwards = True
    follower_role = "follower"

    def __init__(self, deployment: Deployment) -> None:
        super().__init__(deployment)
        self._peer_urls: dict[str, str] = {}
        self._member_names: dict[str, str] = {}  # by member id
        self._version = ""
        self._idle: dict[str, list[httpcore.AsyncHTTPConnection]] = {name: [] for name in self.names}

    async def open_proxies(self) -> None:
        deployment = self.deployment
        for name, folder in deployment.folders.items():
            route = Route(name, folder / PEER_SOCKET, self._identify)
            port = await open_proxy(deployment.nursery, deployment.links, route)
            self._peer_urls[name] = f"http://{LOOPBACK}:{port}"

    def _identify(self, data: bytes) -> str:
        header = PEER_URL_HEADER.search(data)
        return next((name for name, url in self._peer_urls.items() if header and header[1] == url.encode()), "")

    def command(self, name: str) -> list[str]:
        knobs = self.deployment.knobs
        timeout_ms = knobs["election-timeout"] // 1000
        flags = {
            "name": name,
            "data-dir": "data",
            "logger": "zap",
            "listen-client-urls": f"unix://{CLIENT_SOCKET}",
            "advertise-client-urls": f"unix://{CLIENT_SOCKET}",
            "listen-peer-urls": f"unix://{PEER_SOCKET}",
            "initial-advertise-peer-urls": self._peer_urls[name],
            "initial-cluster": ",".join(f"{member}={url}" for member, url in self._peer_urls.items()),
            "election-timeout": timeout_ms,
            "heartbeat-interval": timeout_ms // HEARTBEATS_PER_TIMEOUT,
            "pre-vote": json.dumps(knobs["pre-vote"]),
        }
        return [self.deployment.program, *(f"--{flag}={value}" for flag, value in flags.items())]

    def prepare_restart(self, name: str, *, wiped: bool) -> None:  # noqa: ARG002
        """Remove the sockets that the killed server left behind. etcd 3.4.16 would find their addresses in use."""
        for socket in (CLIENT_SOCKET, PEER_SOCKET):
            (self.deployment.folders[name] / socket).unlink(missing_ok=True)

    async def wait_ready(self) -> str:
        await retry_until(self._learn_members)
        await retry_until(self._install_first_leader)
        await retry_until(self.has_converged)
        return f"etcd {self._version}"

    async def _learn_members(self) -> bool:
        for name in self.names:
            status = await self._post(name, "maintenance/status", {})
            self._member_names[status["header"]["member_id"]] = name
            self._version = status["version"]
        return True

    async def _install_first_leader(self) -> bool:
        leaders = {(await self.status(name)).leader for name in self.names}
        if len(leaders) > 1 or None in leaders:
            return False
        wanted = self.deployment.first_leader
        if not wanted or wanted in leaders:
            return True
        await self._transfer(str(leaders.pop()), wanted)
        return False

    async def status(self, name: str) -> NodeStatus:
        status = await self._post(name, "maintenance/status", {})
        leader = self._member_names.get(status.get("leader", ""))
        role = {name: "leader", None: "candidate"}.get(leader, self.follower_role)
        index = int(status.get("raftIndex", 0))  # the commit index; the gateway omits zeros
        term = int(status.get("raftTerm", 0))
        return NodeStatus(role, leader == name, term, index, log_from=index, committed=index, leader=leader)

    async def read(self, name: str, keys: Sequence[str], *, local: bool) -> list[int]:
        ranges = [{"key": _encode(key), "serializable": local} for key in keys]
        if len(ranges) == 1:
            return [_value(await self._post(name, "kv/range", ranges[0]))]
        values = []
        for start in range(0, len(ranges), MAX_TXN_OPERATIONS):
            batch = [{"request_range": request} for request in ranges[start : start + MAX_TXN_OPERATIONS]]
            reply = await self._post(name, "kv/txn", {"success": batch})
            values += [_value(response["response_range"]) for response in reply["responses"]]
        return values

    async def write(self, name: str, key: str, value: int) -> None:
        await self._post(name, "kv/put", {"key": _encode(key), "value": _encode(value)})

    async def compare_and_set(self, name: str, key: str, expected: int, value: int) -> int:
        is_missing = {"target": "VERSION", "version": 0}
        has_value = {"target": "VALUE", "value": _encode(expected)}
        txn = {
            "compare": [{"key": _encode(key), **(is_missing if expected == INITIAL_VALUE else has_value)}],
            "success": [{"request_put": {"key": _encode(key), "value": _encode(value)}}],
            "failure": [{"request_range": {"key": _encode(key)}}],
        }
        reply = await self._post(name, "kv/txn", txn)
        return expected if reply.get("succeeded") else _value(reply["responses"][0]["response_range"])

    async def appoint(self, name: str) -> None:
        leader = (await self.status(name)).leader
        if leader is None:
            raise NotExecuted(Reason(ReasonCode.HEARS_NO_LEADER, node=name))
        await self._transfer(leader, name)

    async def _transfer(self, leader: str, target: str) -> None:
        member_id = next(member_id for member_id, name in self._member_names.items() if name == target)
        await self._post(leader, "maintenance/transfer-leadership", {"targetID": member_id})

    async def has_converged(self) -> bool:
        for name in self.names:
            await self.read(name, ["ready"], local=False)  # a linearizable read waits until the member has caught up
        return True

    async def aclose(self) -> None:
        for idle in self._idle.values():
            while idle:
                await idle.pop().aclose()

    async def _post(self, name: str, path: str, body: Json) -> Json:
        connection = await self._connection(name)
        try:
            response = await connection.request(
                "POST", f"http://localhost/v3/{path}", content=json.dumps(body).encode()
            )
        except httpcore.ConnectError:
            raise NotExecuted(Reason(ReasonCode.CANNOT_REACH, node=name)) from None
        except httpcore.NetworkError, httpcore.ProtocolError:
            raise RequestError(Reason(ReasonCode.NO_ANSWER, node=name)) from None
        self._idle[name].append(connection)  # after an error or a cancellation, httpcore has closed it
        try:
            reply: Json = json.loads(response.content)
        except ValueError:
            raise RequestError(f"HTTP {response.status}") from None
        if response.status != 200:
            raise RequestError(shorten(sanitize(str(reply.get("message") or f"HTTP {response.status}"))))
        return reply

    async def _connection(self, name: str) -> httpcore.AsyncHTTPConnection:
        """Return an idle connection or a new one. httpcore's own pool is quadratic in the number of stuck requests."""
        idle = self._idle[name]
        while idle:
            connection = idle.pop()
            if connection.is_available() and not connection.has_expired():
                return connection
            await connection.aclose()
        return httpcore.AsyncHTTPConnection(ORIGIN, uds=str(self.deployment.folders[name] / CLIENT_SOCKET))


def _encode(value: str | int) -> str:
    return b64encode(str(value).encode()).decode()


def _value(range_reply: Json) -> int:
    pairs = range_reply.get("kvs")
    return int(b64decode(pairs[0]["value"])) if pairs else INITIAL_VALUE
