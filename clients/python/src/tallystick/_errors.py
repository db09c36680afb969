from dataclasses import dataclass

from ._records import RowResult


@dataclass(eq=False)
class TallystickError(Exception):
    """A failed call: either NothingEntered or OutcomeUnknown. A row that a rule refuses is no failure."""

    code: str
    """Stable, such as signature_too_old."""
    message: str
    status: int | None = None
    field: str | None = None
    row: int | None = None
    value: str | None = None
    retry_after: float | None = None
    """Seconds; None if a retry cannot succeed."""

    def __post_init__(self) -> None:
        # Pickling, as between worker processes, rebuilds an exception from its args.
        self.args = (self.code, self.message)

    def __str__(self) -> str:
        return f"{self.message} ({self.code})"


class NothingEntered(TallystickError):
    """This call changed nothing in the ledger, and will not later. An earlier call with the same ids may have."""


@dataclass(eq=False)
class OutcomeUnknown(TallystickError):
    """The rows may have settled, or may still settle. Send them again with the same ids, or abandon them."""

    refusal: RowResult | None = None
    """The ledger's refusal of a retry, if the lost attempt can still overturn it."""


def unknown(message: str, status: int | None = None) -> OutcomeUnknown:
    return OutcomeUnknown("outcome_unknown", message, status, retry_after=0)
