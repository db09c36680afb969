"""Signs requests with Ed25519 (RFC 9421)."""

import base64
import hashlib
import os
import secrets
import time
from pathlib import Path

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key

from ._errors import NothingEntered

# The group may read: Kubernetes mounts a secret as root's file, for the pod's group.
_EXPOSING_MODE_BITS = 0o037


class Key:
    """A participant's private key. Its repr shows only the id."""

    def __init__(self, secret: Ed25519PrivateKey) -> None:
        self._secret = secret
        self.public_key = secret.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
        self.id = hashlib.sha256(b"tallystick:key:1:" + self.public_key).hexdigest()[:32]

    @classmethod
    def from_file(cls, path: str | os.PathLike[str]) -> "Key":
        """Reads a file of `tallystick key create` or OpenSSL. Besides its owner, only its group may read it."""
        file = Path(path)
        if os.name == "posix" and file.stat().st_mode & _EXPOSING_MODE_BITS:
            remedy = f"The group may only read a private key, and others may have no access: run chmod 600 {file}"
            raise NothingEntered("key_file_exposed", remedy)
        return cls.from_pem(file.read_bytes())

    @classmethod
    def from_pem(cls, pem: bytes | str, password: bytes | None = None) -> "Key":
        """Reads a private key in PKCS #8 PEM."""
        try:
            secret = load_pem_private_key(pem.encode() if isinstance(pem, str) else pem, password)
        except (TypeError, ValueError, UnsupportedAlgorithm):
            # The cause could quote the key.
            message = "Expected a private key in PKCS #8 PEM, with its password if it is encrypted."
            raise NothingEntered("key_file_malformed", message) from None
        if not isinstance(secret, Ed25519PrivateKey):
            raise NothingEntered("key_file_malformed", "The key is not an Ed25519 key.")
        return cls(secret)

    def sign(self, message: bytes) -> str:
        """The signature in base64."""
        return base64.b64encode(self._secret.sign(message)).decode()

    def sign_request(
        self, method: str, target: str, body: bytes | None, *, created: int | None = None, nonce: str | None = None
    ) -> dict[str, str]:
        """The header fields that sign a request. The target is its path and query, percent-encoded as sent.

        By default, created is the current time in seconds since 1970, and the nonce is random.
        """
        path, mark, query = target.partition("?")
        components = {"@method": method, "@path": path}
        headers = {}
        if mark:
            components["@query"] = mark + query
        if body is not None:
            digest = base64.b64encode(hashlib.sha256(body).digest()).decode()
            components["content-digest"] = headers["Content-Digest"] = f"sha-256=:{digest}:"
        covered = " ".join(f'"{name}"' for name in components)
        created = int(time.time()) if created is None else created
        nonce = nonce or secrets.token_urlsafe(16)
        parameters = f'({covered});created={created};nonce="{nonce}";keyid="{self.id}";alg="ed25519"'
        components["@signature-params"] = parameters
        base = "\n".join(f'"{name}": {value}' for name, value in components.items())
        return headers | {"Signature-Input": f"sig1={parameters}", "Signature": f"sig1=:{self.sign(base.encode())}:"}

    def __repr__(self) -> str:
        return f"<Key {self.id}>"
