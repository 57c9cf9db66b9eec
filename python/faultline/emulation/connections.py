"""The pipes of `multiprocessing`, on which its queues are built. Between threads they need no other process."""

from multiprocessing import connection
from typing import Any

from ..net import pipes
from ..net.descriptors import pair


class Connection(connection.Connection):
    """The original has bound the functions of `os`, which know only real files."""

    system: Any = pipes

    def _close(self) -> None:
        self.system.close(self._handle)  # pyright: ignore[reportAttributeAccessIssue]

    def _send(self, data: bytes) -> None:
        super()._send(data, self.system.write)  # pyright: ignore[reportAttributeAccessIssue]

    def _recv(self, size: int) -> Any:
        return super()._recv(size, self.system.read)  # pyright: ignore[reportAttributeAccessIssue]


def pipe(duplex: bool = True) -> tuple[Connection, Connection]:
    first, second = pair()
    return Connection(first.fileno, writable=duplex), Connection(second.fileno, readable=duplex)
