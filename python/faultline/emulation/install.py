"""Installs the simulated machine below the standard library. This comes before all other imports, because many libraries import `asyncio.run` or
`time.sleep` by name. time, datetime, os.urandom, uuid and secrets need no change, because the host provides their data."""

from ..core import signals
from ..eventloop import install as eventloop
from ..net import install as net
from ..threads import install as threads
from . import (
    chance,
    collector,
    dbm_sqlite,
    error_texts,
    import_stack,
    key_derivation,
    linux,
    local_time,
    shared_maps,
    sleep_and_cpu_time,
    sqlite,
    unsupported,
)


def install() -> None:
    for part in (
        threads,
        net,
        eventloop,
        signals,
        sleep_and_cpu_time,
        collector,
        error_texts,
        linux,
        local_time,
        unsupported,
        key_derivation,
        import_stack,
        chance,
        sqlite,
        dbm_sqlite,
        shared_maps,
    ):
        part.install()
