"""Requests that wait for approvals, and the bytes that an approver signs."""

import base64
import hashlib
import struct
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Literal

from ._api import Api
from ._errors import NothingEntered, OutcomeUnknown, TallystickError
from ._signer import Key

PREFIX = b"tallystick approval\n"
DECLINE = b"tallystick decline\n"

# Account, kind, id of the request, expiry.
HEAD = struct.Struct("<16sB16sQ")
# Id, debit account, credit account, amount, pending id, user_data_128, timeout, ledger, code, flags.
TRANSFER = struct.Struct("<16s16s16sQ8x16s16s12xIIHH8x")
# Version, 2 if approvals count once per participant, frozen, largest transfer.
POLICY_HEAD = struct.Struct("<QB?q")

KINDS: dict[int, Literal["transfer", "policy", "chain"]] = {1: "transfer", 2: "policy", 3: "chain"}
FLAGS = (
    "linked", "pending", "post_pending_transfer", "void_pending_transfer",
    "balancing_debit", "balancing_credit", "closing_debit", "closing_credit",
)  # fmt: skip
POST_OR_VOID = 4 | 8
ESCROW = 512
HASHLOCK = 1024
ANY_AMOUNT = 2**63 - 1


@dataclass(frozen=True, kw_only=True)
class SignedTransfer:
    """Ids are internal ids. A post or void inherits accounts, ledger and code from its hold."""

    id: str
    debit_account_id: str
    credit_account_id: str
    amount: int | None
    """None if a post takes the whole hold."""
    ledger: int
    code: int
    flags: tuple[str, ...]
    timeout: int
    pending_id: str | None
    agent: str | None
    condition: str | None


@dataclass(frozen=True, kw_only=True)
class Statement:
    """The signed bytes and their meaning. Ids are internal ids."""

    account: str
    kind: Literal["transfer", "policy", "chain"]
    id: str
    transfers: tuple[SignedTransfer, ...]
    policy: dict[str, Any] | None
    """A proposed policy, with the fields of the HTTP API. A limit of 2^63-1 means none."""
    content: bytes = field(repr=False)


@dataclass(frozen=True, kw_only=True)
class ApprovalRequest:
    id: str
    account: str
    signed: Statement
    """Base your decision on it: the other fields are not signed."""
    approvals_needed: int
    approvals_counted: int
    expires_at: str
    requester: str | None
    note: str | None


@dataclass(frozen=True)
class Decision:
    state: Literal["waiting", "settled", "refused", "declined", "in_force"]
    """in_force is that of a policy."""
    result: str | None
    """Of the transfer or chain."""


def waiting_requests(api: Api, approver: str | None) -> Iterator[ApprovalRequest]:
    is_complete = True
    for accounts, all_responded in api.pages("/v1/approvals", {"approver": approver}, read=_page):
        is_complete &= all_responded
        for account, first, cursor in accounts:
            yield from first
            if cursor:
                query = {"id": account, "approver": approver}
                for further in api.pages("/v1/accounts/-/approvals", query, cursor, partial(_requests, account)):
                    yield from further
    if not is_complete:
        raise NothingEntered("approvals_incomplete", "Some accounts did not respond in time. Read the list again.")


def decide(api: Api, request: ApprovalRequest, key: Key | None, *, approves: bool) -> Decision:
    if key is None:
        raise NothingEntered("key_missing", "Pass the approver's key, or give the client one.")
    signed = request.signed
    verb, message = ("approvals", signed.content) if approves else ("declines", DECLINE + signed.content)
    try:
        return api.post(
            f"/v1/accounts/{signed.account}/{verb}/{signed.id}",
            {"key": key.id, "signature": key.sign(message)},
            lambda found: Decision("in_force" if "policy" in found else found["state"], found.get("result")),
        )
    except TallystickError as failure:
        # This refusal also settles the outcome of a lost attempt: the holder's approval counts, and more are needed.
        last = failure.__cause__ if isinstance(failure, OutcomeUnknown) else failure
        if isinstance(last, NothingEntered) and last.code == "already_approved":
            return Decision("waiting", None)
        raise


def _page(page: Any) -> tuple[list[tuple[str, list[ApprovalRequest], str | None]], bool]:
    """Each account with its first requests and the cursor to more, and whether all accounts responded."""
    accounts = [(one["account"], _requests(one["account"], one), one["cursor"]) for one in page["accounts"]]
    return accounts, not page["unanswered"] and not page.get("others_unanswered")


def _requests(account: str, page: Any) -> list[ApprovalRequest]:
    return [_request(account, request) for request in page["waiting"]]


def _request(account: str, document: dict[str, Any]) -> ApprovalRequest:
    try:
        signed = _statement(base64.b64decode(document["statement"]))
    except (KeyError, ValueError, struct.error) as failure:
        raise NothingEntered("statement_invalid", f"The statement of {document['id']} is invalid.") from failure
    return ApprovalRequest(
        id=document["id"],
        account=account,
        signed=signed,
        approvals_needed=document["approvals_needed"],
        approvals_counted=document["approvals_counted"],
        expires_at=document["expires_at"],
        requester=document.get("requester"),
        note=document.get("note"),
    )


def _statement(content: bytes) -> Statement:
    # The key also signs requests, so it must never sign bytes that are not a statement.
    if not content.startswith(PREFIX):
        raise ValueError("not an approval")
    account, number, id, _ = HEAD.unpack_from(content, len(PREFIX))
    kind, subject = KINDS[number], content[len(PREFIX) + HEAD.size :]
    if kind == "transfer":
        expected = TRANSFER.unpack(subject)[0]
    else:
        expected = hashlib.sha256(subject[8:] if kind == "policy" else subject).digest()[:16]
    if id != expected:
        raise ValueError("the signed bytes have another id")
    policy = _policy(subject) if kind == "policy" else None
    transfers = () if policy else tuple(_transfer(row) for row in TRANSFER.iter_unpack(subject))
    return Statement(account=_id(account), kind=kind, id=_id(id), transfers=transfers, policy=policy, content=content)


def _transfer(row: tuple[Any, ...]) -> SignedTransfer:
    id, debit, credit, amount, pending, data_128, timeout, ledger, code, flags = row
    return SignedTransfer(
        id=_id(id),
        debit_account_id=_id(debit),
        credit_account_id=_id(credit),
        amount=None if flags & POST_OR_VOID and amount == ANY_AMOUNT else amount,
        ledger=ledger,
        code=code,
        flags=tuple(name for bit, name in enumerate(FLAGS) if flags >> bit & 1),
        timeout=timeout,
        pending_id=_id(pending) if flags & POST_OR_VOID else None,
        agent=_id(pending) if flags & ESCROW else None,
        condition=(pending + data_128).hex() if flags & HASHLOCK else None,
    )


def _policy(subject: bytes) -> dict[str, Any]:
    version, counting, frozen, transfer_max = POLICY_HEAD.unpack_from(subject)
    windows, rest = _counted("<qqq", subject[POLICY_HEAD.size :])
    counterparties, rest = _counted("16s", rest)
    approvers, rest = _counted("16s", rest)
    terms = struct.unpack_from("<HqqH", rest)
    return {
        "version": version,
        "distinct_participants": counting == 2,
        "frozen": frozen,
        "transfer_max": transfer_max,
        "windows": [dict(zip(("seconds", "amount_max", "count_max"), window, strict=True)) for window in windows],
        "counterparties": [_id(account) for (account,) in counterparties],
        "approvers": [_id(key).removeprefix("0x") for (key,) in approvers],
        **dict(zip(("approvals", "approvals_above", "approval_seconds", "change_approvals"), terms, strict=True)),
        **_key_names(rest[struct.calcsize("<HqqH") :]),
    }


def _key_names(data: bytes) -> dict[str, Any]:
    """The last part of a policy, which is missing if it names no keys."""
    names, at = {}, 2
    while at < len(data):
        end = at + 17 + data[at + 16]
        names[_id(data[at : at + 16]).removeprefix("0x")] = data[at + 17 : end].decode()
        at = end
    return {"key_names": names} if names else {}


def _counted(layout: str, data: bytes) -> tuple[list[tuple[Any, ...]], bytes]:
    """Reads a u16 and that many items. Also returns the bytes after them."""
    end = 2 + struct.unpack_from("<H", data)[0] * struct.calcsize(layout)
    return list(struct.iter_unpack(layout, data[2:end])), data[end:]


def _id(little_endian: bytes) -> str:
    return "0x" + little_endian[::-1].hex()
