"""Chooses the node for each request."""

import threading
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from ._errors import NothingEntered, TallystickError
from ._transport import Transport

IDENTITY = "/v1/identity"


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

    def choose(self, identify: Callable[[Transport], Identity]) -> Transport:
        if len(self.all) == 1:
            return self.all[0]
        with self._lock:
            first = self._current
            if self._is_checked:
                return self.all[first]
        failures: dict[str, TallystickError] = {}
        for node in self.all[first:] + self.all[:first]:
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

    def _adopt(self, node: Transport, identity: Identity) -> Transport:
        with self._lock:
            if difference := identity.difference_from(self._used or identity):
                raise NothingEntered("ledger_differs", difference, retry_after=0)
            self._current, self._used, self._is_checked = self.all.index(node), identity, True
        return node
