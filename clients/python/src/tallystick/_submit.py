"""Submits accounts or transfers, and gives each row its own result."""

from collections.abc import Callable, Iterable
from typing import Any

from ._api import Api, Row, after_submission, listed
from ._errors import NothingEntered
from ._late_copies import require_final
from ._records import CHAIN_FAILED, RowResult, Submission, TransferState, parse
from ._rows import NewAccount, Transfer

ROWS_MAX = 8_190
ACCOUNTS = "/v1/accounts"
TRANSFERS = "/v1/transfers"
LINKED_BIT = 1


def submit(api: Api, path: str, given: Iterable[NewAccount | Transfer]) -> Submission:
    rows = checked_rows(Transfer if path == TRANSFERS else NewAccount, given)
    return conclude(api, path, rows, *deliver(api, path, rows)) if rows else Submission([])


def deliver(api: Api, path: str, rows: list[Row]) -> tuple[Submission, bool]:
    """The ledger's results, and whether a lost attempt may still arrive. No caller sees them before conclude."""
    return api.deliver(path, rows, lambda response: _submission(rows, response))


def conclude(api: Api, path: str, rows: list[Row], submission: Submission, follows_loss: bool) -> Submission:
    """The outcome of one call, from the results of its own rows."""
    if follows_loss:
        require_final(submission.rows, uses_up_ids=path == TRANSFERS)
    with after_submission():
        revealed = _reveal(api, path, rows, _hidden(rows, submission.rows))
    return Submission([revealed.get(index, row) for index, row in enumerate(submission.rows)], submission.waiting)


def states(send: Callable[..., list[TransferState]], path: str, given: Iterable[Transfer]) -> list[TransferState]:
    """Sends transfers to a path that reports their states."""
    rows = checked_rows(Transfer, given)

    def read(response: Any) -> list[TransferState]:
        return [parse(TransferState, state) for _, state in zip(rows, response, strict=True)]

    return send(path, rows, read) if rows else []


def checked_rows(kind: type, given: Iterable[NewAccount | Transfer]) -> list[Row]:
    items = listed(given, "rows")
    if not all(isinstance(item, kind) for item in items):
        raise NothingEntered("value_invalid", f"Each row must be a {kind.__name__}.")
    if len(items) > ROWS_MAX:
        raise NothingEntered("rows_too_many", f"A list has at most {ROWS_MAX} rows; this one has {len(items)}.")
    return [{name: value for name, value in vars(row).items() if value is not None} for row in items]


def _is_linked(row: Row) -> bool:
    """The ledger also accepts the flags' bits as a number."""
    flags = row.get("flags", ())
    return bool(int(flags) & LINKED_BIT) if isinstance(flags, int | str) and str(flags).isdigit() else "linked" in flags


def _submission(rows: list[Row], response: Any) -> Submission:
    if isinstance(response, dict) and response["state"] == "waiting":
        return Submission([RowResult(id=str(row["id"]), result="waiting") for row in rows], response["id"])
    return Submission([parse(RowResult, result) for _, result in zip(rows, response, strict=True)])


def _hidden(rows: list[Row], results: list[RowResult]) -> list[int]:
    """The rows without a result of their own, because the first row of their chain exists."""
    hidden = []
    first = 0
    for index, row in enumerate(rows):
        if results[first].result == "exists" and results[index].result == CHAIN_FAILED:
            hidden.append(index)
        if not _is_linked(row):
            first = index + 1
    return hidden


def _reveal(api: Api, path: str, rows: list[Row], hidden: list[int]) -> dict[int, RowResult]:
    """The results of hidden rows whose ids are used.

    If a resent chain differs from the settled one, its rows after the first get linked_event_failed, settled or not. A
    caller that took this for a refusal could pay twice. So each is sent again at the head of a chain, where it gets its
    own result and can settle nothing.
    """
    # The ledger reports a used id first, and otherwise refuses such a row without using up its id.
    invalid = {"ledger": 0, "code": 0}
    if path == TRANSFERS:
        invalid |= {"debit_account_id": 0, "credit_account_id": 0, "amount": 0}
    probes = {index: {**invalid, "id": rows[index]["id"]} for index in hidden}
    answers: list[Row] = api.query(path, list(probes.values())) if probes else []
    used = [index for index, answer in zip(hidden, answers, strict=True) if answer["result"].startswith("exists")]
    revealed: dict[int, RowResult] = {}
    for start in range(0, len(used), ROWS_MAX // 2):
        body: list[Row] = []
        places = {}
        for index in used[start : start + ROWS_MAX // 2]:
            places[index] = len(body)
            # The second row only closes the chain, and fails with it.
            body += [rows[index], probes[index]] if _is_linked(rows[index]) else [rows[index]]
        answers = api.query(path, body)
        revealed |= {index: parse(RowResult, answers[place]) for index, place in places.items()}
    return revealed
