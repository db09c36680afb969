"""Each request names its attempt: a late copy without one would take the next attempt after a refusal, and pay."""

from typing import Any
from urllib.parse import quote

from ._api import Api
from ._errors import NothingEntered, OutcomeUnknown, TallystickError, unknown
from ._ids import Id
from ._late_copies import require_final
from ._records import RowResult, TransferState, parse


def reverse(api: Api, id: Id) -> RowResult:
    try:
        first = _send(api, id, {"attempt": 1})
    except TallystickError as failure:
        follows_loss = isinstance(failure, OutcomeUnknown)
        last = failure.__cause__ if follows_loss else failure
        if not isinstance(last, NothingEntered) or last.code != "field_unknown":
            raise
        return _unnumbered(api, id, follows_loss)
    return _send(api, id, _current_attempt(api, id)) if first.result == "id_already_failed" else first


def reversal_state(api: Api, id: Id) -> TransferState:
    return api.get(_path(id, "reversal"), read=_state)


def abandon_reversal(api: Api, id: Id) -> TransferState:
    return api.post(_path(id, "reversal/abandon"), _current_attempt(api, id), _state)


def _unnumbered(api: Api, id: Id, follows_loss: bool) -> RowResult:
    """Releases up to 0.5.0 choose the attempt themselves."""
    try:
        return _send(api, id, {}, follows_loss)
    except NothingEntered as failure:
        if follows_loss:
            raise unknown(f"A response was lost, and the retry failed: {failure}") from failure
        raise


def _send(api: Api, id: Id, body: dict[str, int], follows_loss: bool = False) -> RowResult:
    row, lost = api.deliver(_path(id, "reverse"), body, _result)
    if lost or follows_loss:
        require_final([row], uses_up_ids="attempt" in body)
    return row


def _current_attempt(api: Api, id: Id) -> dict[str, int]:
    return {"attempt": reversal_state(api, id).attempt or 1}


def _path(id: Id, action: str) -> str:
    """The id travels in the query, because proxies decode a slash in a path."""
    return f"/v1/transfers/-/{action}?id={quote(str(id), safe='')}"


def _result(document: Any) -> RowResult:
    return parse(RowResult, {"result": document.get("state"), **document})


def _state(document: Any) -> TransferState:
    return parse(TransferState, document)
