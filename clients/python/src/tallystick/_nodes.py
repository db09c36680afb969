"""Chooses the node for each request."""

import threading
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from ._errors import NothingEntered, TallystickError
from ._health import Health
from ._socket import NodeSilence, Silence, Watch
from ._transport import Transport

IDENTITY = "/v1/identity"
PROBE_AFTER_SECONDS = 1.0
# Shorter after a failure: the next node may be the silent leader that caused it.
NEXT_NODE_PROBED_AFTER_SECONDS = 0.25


@dataclass(frozen=True)
class Identity:
    """The ledger that a node or gateway serves."""

    cluster_id: str
    epoch: int
    drill: bool

    @classmethod
    def of(cls, document: Any) -> "Identity":
        return cls(document["cluster_id"], int(document["epoch"]), document["drill"])

    def difference_from(self, used: "Identity") -> str | None:
        """Why a client that has used another node must not move to this one."""
        if self.drill:
            return "It is a drill."
        if self.cluster_id != used.cluster_id:
            return f"It belongs to the cluster {self.cluster_id}, not to {used.cluster_id}."
        return f"It is in epoch {self.epoch}, before epoch {used.epoch}." if self.epoch < used.epoch else None


class Nodes:
    """Stays with a node until it fails, and checks the identity of the next. A single URL is never checked.

    Thread-safe. No lock is held during a check, since a stalled node would block every caller.
    """

    def __init__(self, transports: list[Transport]) -> None:
        self.all = transports
        self._lock = threading.Lock()
        self._current = 0
        self._is_checked = False
        self._used: Identity | None = None
        self._health = {node: Health(node.probe) for node in transports}
        self._of_other_ledgers: set[Transport] = set()

    def choose(self, identify: Callable[[Transport], Identity]) -> Transport:
        if len(self.all) == 1:
            return self.all[0]
        with self._lock:
            if self._is_checked:
                return self.all[self._current]
        for health in self._health.values():
            if health.is_avoided:
                health.refresh()
        failures: dict[str, TallystickError] = {}
        while untried := [node for node in self._in_turn() if node.url not in failures]:
            node = min(untried, key=lambda one: self._health[one].is_avoided)
            try:
                return self._adopt(node, identify(node))
            except TallystickError as failure:
                failures[node.url] = failure
        # The call is retried if any node may come back.
        decisive = min(failures.values(), key=lambda failure: failure.retry_after is None)
        reasons = " ".join(f"{url}: {failure}" for url, failure in failures.items())
        message = f"No URL passed the check of {IDENTITY}. {reasons}"
        raise NothingEntered(decisive.code, message, decisive.status, retry_after=decisive.retry_after)

    def leave(self, failed: Transport) -> None:
        """Moves on, unless another thread has done so."""
        if len(self.all) == 1:
            return
        with self._lock:
            if failed is self.all[self._current]:
                self._current = (self._current + 1) % len(self.all)
                self._is_checked = False

    def watch(self, node: Transport, resend_after: float) -> Watch:
        """Ends an attempt once any call has left its node for a failed probe, or after that many quiet seconds."""
        health = self._health[node]
        departures = health.departures
        probe_after = NEXT_NODE_PROBED_AFTER_SECONDS if self._used and not self._is_checked else PROBE_AFTER_SECONDS

        def check(quiet: float) -> None:
            if len(self.all) > 1 and quiet >= probe_after and health.has_failed():
                self._avoid_if_replaceable(node)
            if health.departures != departures:
                raise NodeSilence("the node is silent or not ready, while another is ready")
            if quiet >= resend_after:
                raise Silence(f"nothing arrived for {resend_after:g} s")

        return check

    def _avoid_if_replaceable(self, failed: Transport) -> None:
        with self._lock:
            others = (node for node in self._in_turn() if node is not failed and node not in self._of_other_ledgers)
            if ready := next((node for node in others if self._health[node].is_ready()), None):
                self._health[failed].is_avoided = True
                self._health[failed].departures += 1
                if not self._is_checked or failed is self.all[self._current]:
                    self._current, self._is_checked = self.all.index(ready), False

    def _in_turn(self) -> list[Transport]:
        first = self._current
        return self.all[first:] + self.all[:first]

    def _adopt(self, node: Transport, identity: Identity) -> Transport:
        with self._lock:
            if difference := identity.difference_from(self._used or identity):
                self._of_other_ledgers.add(node)
                raise NothingEntered("ledger_differs", difference, retry_after=0)
            self._of_other_ledgers.discard(node)
            self._health[node].is_avoided = False
            self._current, self._used, self._is_checked = self.all.index(node), identity, True
        return node
