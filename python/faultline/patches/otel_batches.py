"""Lets the thread that exports OpenTelemetry's spans and logs rest without a stack."""

import threading
from types import SimpleNamespace
from typing import Any

from ..threads.resting import Alarm, RestingThread
from .after_import import after_import


def install() -> None:
    """Only import images call this. They have the sandbox's own version, whose private names are known."""
    after_import("opentelemetry.sdk._shared_internal", _adapt)


def _adapt(module: Any) -> None:
    strategy = module.BatchExportStrategy

    class BatchThread(RestingThread):
        """Takes the place of `BatchProcessor.worker`."""

        def __init__(self, name: str, target: Any, daemon: bool) -> None:
            super().__init__(name)
            self._daemonic = daemon
            self._processor = target.__self__

        def start(self) -> None:
            self.repeat(self._export, self._processor._worker_awaken, self._processor._schedule_delay)

        def _export(self, was_woken: bool) -> bool:
            processor = self._processor
            if not processor._shutdown:
                processor._export(
                    strategy.EXPORT_WHILE_BATCH_EXCEEDS_THRESHOLD if was_woken else strategy.EXPORT_AT_LEAST_ONE_BATCH
                )
                processor._worker_awaken.clear()
            if not processor._shutdown:
                return True
            processor._export(strategy.EXPORT_ALL)
            return False

    module.threading = SimpleNamespace(Thread=BatchThread, Event=Alarm, Lock=threading.Lock)
