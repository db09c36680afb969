"""Sends several calls in one request, and finds the outcome of each."""

import copy
from collections.abc import Sequence
from dataclasses import dataclass, replace

from ._api import Api, Row
from ._errors import NothingEntered, OutcomeUnknown, unknown
from ._records import Submission
from ._submit import TRANSFERS, conclude, deliver

# Only a request with one row or one chain reaches the policy of a guarded account.
AUTHORISATION_REQUIRED = "authorisation_required"
CAUSED_BY_CONTENT = {400, 404, 409, 413, 422}
FORBIDDEN = 403


@dataclass(frozen=True)
class Resend:
    """Calls without an outcome, which require a further request."""

    places: Sequence[int]
    follows_loss: bool
    """Whether a lost request can still settle them."""


@dataclass(frozen=True)
class Sent:
    outcomes: dict[int, Submission | Exception]
    """By the call's place in the request."""
    resends: list[Resend]


def send_calls(api: Api, calls: list[list[Row]], follows_loss: bool) -> Sent:
    """Takes any one call, or several calls with one unlinked row each. Blocks, and reports failures as outcomes."""
    try:
        submission, lost = deliver(api, TRANSFERS, [row for rows in calls for row in rows])
    except Exception as failure:
        return _failed(len(calls), failure, follows_loss)
    follows_loss |= lost
    if len(calls) == 1:
        return Sent({0: _outcome(api, calls[0], submission, follows_loss)}, [])
    sent = Sent({}, [])
    for place, result in enumerate(submission.rows):
        if result.result == AUTHORISATION_REQUIRED:
            # Every lost copy has several rows too, so none can settle this one.
            sent.resends.append(Resend([place], follows_loss=False))
        else:
            sent.outcomes[place] = _outcome(api, calls[place], replace(submission, rows=[result]), follows_loss)
    return sent


def not_sent(failure: Exception, follows_loss: bool) -> Exception:
    """No later failure shows what became of a lost request."""
    if not follows_loss or isinstance(failure, OutcomeUnknown):
        return failure
    doubt = unknown(f"A response was lost, and the retry failed: {failure}")
    doubt.__cause__ = failure
    return doubt


def _outcome(api: Api, rows: list[Row], own: Submission, follows_loss: bool) -> Submission | Exception:
    try:
        return conclude(api, TRANSFERS, rows, own, follows_loss)
    except OutcomeUnknown as failure:
        return failure


def _failed(count: int, failure: Exception, follows_loss: bool) -> Sent:
    lost = isinstance(failure, OutcomeUnknown)
    last = failure.__cause__ if lost else failure
    if count > 1 and isinstance(last, NothingEntered) and _is_of_a_row(last):
        return Sent({}, [Resend(places, follows_loss or lost) for places in _split(count, last.row)])
    return Sent({place: not_sent(_own_copy(failure), follows_loss) for place in range(count)}, [])


def _is_of_a_row(refusal: NothingEntered) -> bool:
    return refusal.status in CAUSED_BY_CONTENT or (refusal.status == FORBIDDEN and refusal.row is not None)


def _split(count: int, named: int | None) -> list[list[int]]:
    """The named row goes alone, so that its caller's error describes only that caller's transfer.

    The others go in halves. A body is refused for its first faulty row only, and taking out many of them one at a time
    would take quadratic time.
    """
    others = [place for place in range(count) if place != named]
    half = len(others) // 2
    parts = ([place for place in range(count) if place == named], others[:half], others[half:])
    return [places for places in parts if places]


def _own_copy(failure: Exception) -> Exception:
    """An exception collects the traceback of every task that raises it."""
    if not isinstance(failure, NothingEntered | OutcomeUnknown):
        return failure
    own = copy.copy(failure)
    own.__cause__ = failure.__cause__
    return own
