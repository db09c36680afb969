"""Each request names its part or attempt: a late copy without one would take the next attempt, and pay."""

from typing import Any
from urllib.parse import quote

from ._api import Api
from ._ids import Id
from ._late_copies import require_final
from ._records import RowResult, TransferState, parse

Part = dict[str, Any]


def part_of(reversal_id: Id | None, amount: int | None) -> Part:
    """Empty for the rest. The server refuses a part that lacks a field."""
    return {name: value for name, value in (("reversal_id", reversal_id), ("amount", amount)) if value is not None}


def reverse(api: Api, id: Id, part: Part) -> RowResult:
    if part:
        return _send(api, id, part)
    first = _send(api, id, {"attempt": 1})
    return _reverse_after(api, id, 1, first) if first.result == "id_already_failed" else first


def reversal_state(api: Api, id: Id, part: Part) -> TransferState:
    return api.get("/v1/transfers/-/reversal", {"id": str(id), **part}, read=_state)


def abandon_reversal(api: Api, id: Id, part: Part) -> TransferState:
    return api.post(_path(id, "reversal/abandon"), part or {"attempt": _current_attempt(api, id)}, _state)


def _reverse_after(api: Api, id: Id, used_up: int, refusal: RowResult) -> RowResult:
    """Goes on if a partial reversal takes the attempt, which leaves no first_result."""
    attempt = _current_attempt(api, id)
    if attempt <= used_up:
        return refusal
    row = _send(api, id, {"attempt": attempt})
    was_taken = row.result == "id_already_failed" and row.first_result is None
    return _reverse_after(api, id, attempt, row) if was_taken else row


def _send(api: Api, id: Id, body: dict[str, Any]) -> RowResult:
    row, lost = api.deliver(_path(id, "reverse"), body, _result)
    if lost:
        require_final([row], uses_up_ids=True)
    return row


def _current_attempt(api: Api, id: Id) -> int:
    return reversal_state(api, id, {}).attempt or 1


def _path(id: Id, action: str) -> str:
    """The id travels in the query, because proxies decode a slash in a path."""
    return f"/v1/transfers/-/{action}?id={quote(str(id), safe='')}"


def _result(document: Any) -> RowResult:
    return parse(RowResult, {"result": document.get("state"), **document})


def _state(document: Any) -> TransferState:
    return parse(TransferState, document)
