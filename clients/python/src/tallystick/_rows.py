"""The accounts and transfers of a request. Nothing here sends one."""

import re
from collections.abc import Sequence
from dataclasses import KW_ONLY, dataclass, replace
from decimal import Decimal
from typing import Literal

from ._errors import NothingEntered
from ._ids import Id

AccountFlag = Literal[
    "linked", "debits_must_not_exceed_credits", "credits_must_not_exceed_debits", "history", "closed", "guarded"
]
TransferFlag = Literal[
    "linked",
    "pending",
    "post_pending_transfer",
    "void_pending_transfer",
    "balancing_debit",
    "balancing_credit",
    "closing_debit",
    "closing_credit",
]


@dataclass(frozen=True)
class NewAccount:
    id: Id
    _: KW_ONLY
    ledger: str
    code: int
    """The type of account, 1 to 65535."""
    flags: Sequence[AccountFlag] = ()
    restricted: bool | None = None
    """Only its owner and operators can credit it."""
    owner: str | None = None
    """In a private ledger, the participant that owns it."""
    user_data_128: int | None = None
    user_data_64: int | None = None
    user_data_32: int | None = None


@dataclass(frozen=True)
class Transfer:
    """Accounts, amount, ledger and code are required, except in posts and voids, which inherit them."""

    id: Id
    """Takes effect once, so derive it from the business event."""
    _: KW_ONLY
    debit_account_id: Id | None = None
    credit_account_id: Id | None = None
    amount: int | None = None
    ledger: str | None = None
    code: int | None = None
    flags: Sequence[TransferFlag] = ()
    pending_id: Id | None = None
    timeout: int | None = None
    note: str | None = None
    agent: Id | None = None
    condition: str | None = None
    fulfilment: str | None = None
    user_data_128: int | None = None
    user_data_64: int | None = None
    user_data_32: int | None = None

    def hold(self, *, timeout: int, agent: Id | None = None, condition: str | None = None) -> "Transfer":
        """The same transfer as a hold that expires after timeout seconds; 0 for never.

        With an agent's account, or the SHA-256 of a secret as 64 hex digits, it is an escrow.
        """
        if timeout is None:
            raise NothingEntered("field_missing", "A hold requires a timeout in seconds; 0 for never.", field="timeout")
        agent = self.agent if agent is None else agent
        condition = self.condition if condition is None else condition
        return replace(self._flagged("pending"), timeout=timeout, agent=agent, condition=condition)

    @classmethod
    def post(cls, id: Id, *, pending_id: Id, amount: int | None = None, fulfilment: str | None = None) -> "Transfer":
        """Moves an amount of a hold, by default all, and releases the rest. The fulfilment opens a hash lock."""
        return cls(id, pending_id=pending_id, amount=amount, fulfilment=fulfilment, flags=("post_pending_transfer",))

    @classmethod
    def void(cls, id: Id, *, pending_id: Id) -> "Transfer":
        """Releases a hold."""
        return cls(id, pending_id=pending_id, flags=("void_pending_transfer",))

    def _flagged(self, flag: TransferFlag) -> "Transfer":
        if isinstance(self.flags, str | int):
            raise NothingEntered("value_invalid", "Pass the flags as a list of names.", field="flags")
        return self if flag in self.flags else replace(self, flags=(*self.flags, flag))


def chain(*transfers: Transfer) -> list[Transfer]:
    """Links transfers so that they settle together or not at all."""
    return [*(transfer._flagged("linked") for transfer in transfers[:-1]), *transfers[-1:]]


@dataclass(frozen=True, kw_only=True)
class EscrowAgent:
    """The account that escrows name as their agent, and another account of the same owner in the same ledger."""

    account: Id
    contra: Id
    ledger: str
    code: int

    def decides(self, name: str, *ends: Transfer) -> list[Transfer]:
        """The chain that posts or voids all these escrows, or none.

        Its first row, name:agent, moves one minor unit out of the agent's account, which proves the owner's consent.
        The last row, name:return, returns it.
        """
        unit = Transfer(name, amount=1, ledger=self.ledger, code=self.code)
        return chain(
            replace(unit, id=f"{name}:agent", debit_account_id=self.account, credit_account_id=self.contra),
            *ends,
            replace(unit, id=f"{name}:return", debit_account_id=self.contra, credit_account_id=self.account),
        )


def minor_units(amount: str | Decimal, scale: int) -> int:
    """Converts a decimal amount without rounding: minor_units("12.50", 2) is 1250."""
    if not isinstance(scale, int) or scale < 0:
        message = f"The scale is the ledger's number of decimal places, but is {scale!r}."
        raise NothingEntered("value_invalid", message, field="scale")
    text = format(amount, "f") if isinstance(amount, Decimal) else amount
    digits = re.fullmatch(r"([0-9]+)(?:\.([0-9]+))?", text) if isinstance(text, str) else None
    decimals = (digits[2] or "").rstrip("0") if digits else ""
    if not digits or len(decimals) > scale:
        message = f'Expected a Decimal or a str such as "12.50" with at most {scale} decimals, but got {amount!r}.'
        raise NothingEntered("amount_malformed", message)
    return int(digits[1] + decimals.ljust(scale, "0"))
