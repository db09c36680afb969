"""Client of the Tallystick ledger. Amounts are integers in minor units; timestamps are nanoseconds since 1970."""

from ._api import Api
from ._approvals import ApprovalRequest, Decision, SignedTransfer, Statement
from ._client import Client
from ._combiner import Combiner
from ._errors import NothingEntered, OutcomeUnknown, TallystickError
from ._feed import ChangeFeed
from ._ids import Id, internal_id
from ._json import json_data
from ._records import Account, Change, Ledger, RowResult, Submission, TransferRecord, TransferState
from ._rows import AccountFlag, EscrowAgent, NewAccount, Transfer, TransferFlag, chain, minor_units
from ._signer import Key

__all__ = [
    "Account",
    "AccountFlag",
    "Api",
    "ApprovalRequest",
    "Change",
    "ChangeFeed",
    "Client",
    "Combiner",
    "Decision",
    "EscrowAgent",
    "Id",
    "Key",
    "Ledger",
    "NewAccount",
    "NothingEntered",
    "OutcomeUnknown",
    "RowResult",
    "SignedTransfer",
    "Statement",
    "Submission",
    "TallystickError",
    "Transfer",
    "TransferFlag",
    "TransferRecord",
    "TransferState",
    "chain",
    "internal_id",
    "json_data",
    "minor_units",
]
