import time
from collections.abc import Iterator
from typing import Any

from ._api import Api
from ._records import Change, parse

POLL_SECONDS = 0.2


class ChangeFeed:
    """Settled transfers and expired holds, in settlement order and without gaps.

    Iterating again continues. A change counts as handled when the loop asks for the next, so the one at which a loop
    raised or left is delivered again.
    """

    def __init__(self, api: Api, after: str, follow: bool) -> None:
        self._api = api
        self._follow = follow
        self.cursor = after
        """The position after the last handled change. It also advances past records that the caller may not see."""

    def __iter__(self) -> Iterator[Change]:
        while True:
            changes, cursor, more = self._api.get("/v1/changes", {"after": self.cursor}, _page)
            for change in changes:
                yield change
                self.cursor = change.cursor
            self.cursor = cursor
            if not more:
                if not self._follow:
                    return
                time.sleep(POLL_SECONDS)


def _page(document: Any) -> tuple[list[Change], str, bool]:
    return [parse(Change, change) for change in document["changes"]], document["cursor"], document["more"]
