"""Probes of a node's readiness."""

import math
import threading
import time
from collections.abc import Callable

SILENT_AFTER_SECONDS = 1.0
READY_VALID_SECONDS = 1.0
# Short, so that the end of an election is noticed soon.
FAILED_PAUSE_SECONDS = 0.2


class Health:
    """What the probes of one node have shown. A question starts a probe if one is due, and never waits. Thread-safe."""

    def __init__(self, probe: Callable[[], bool]) -> None:
        self._probe = probe
        self._lock = threading.Lock()
        self._thread: threading.Thread | None = None
        self._started = self._due = -math.inf
        self._passed = False
        self.is_avoided = False
        """Set when the client leaves the node for a failed probe, and cleared when it passes one."""
        self.departures = 0
        """How often that has happened. A call ends when the number changes."""

    def is_ready(self) -> bool:
        self.refresh()
        with self._lock:
            return self._passed and time.monotonic() < self._due

    def has_failed(self) -> bool:
        """A node also counts as failed while its probe is overdue. A late response still clears it."""
        self.refresh()
        with self._lock:
            now = time.monotonic()
            is_overdue = self._thread is not None and now - self._started >= SILENT_AFTER_SECONDS
            return is_overdue or (not self._passed and now < self._due + SILENT_AFTER_SECONDS)

    def refresh(self) -> None:
        with self._lock:
            # A probe's thread does not survive a fork.
            if time.monotonic() >= self._due and not (self._thread and self._thread.is_alive()):
                self._started = time.monotonic()
                self._thread = threading.Thread(target=self._run, name="tallystick-probe", daemon=True)
                self._thread.start()

    def _run(self) -> None:
        passed = self._probe()
        with self._lock:
            self._thread, self._passed = None, passed
            self._due = time.monotonic() + (READY_VALID_SECONDS if passed else FAILED_PAUSE_SECONDS)
            if passed:
                self.is_avoided = False
