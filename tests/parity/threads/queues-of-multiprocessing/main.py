"""multiprocessing's queues, pipes, locks and events between threads, as loguru uses them."""

import multiprocessing
import queue
import threading

from observe import saw

records, done, lock = multiprocessing.SimpleQueue(), multiprocessing.Event(), multiprocessing.Lock()
seen = []


def write():
    while (record := records.get()) is not None:
        with lock:
            seen.append(len(record))
    done.set()


thread = threading.Thread(target=write, daemon=True)
thread.start()
saw(done.wait(0.01))
for record in ("tea", "x" * 300_000, None):
    records.put(record)
saw(done.wait(), seen, records.empty())
thread.join()

bounded = multiprocessing.Queue(1)
bounded.put([1])
try:
    bounded.put([2], timeout=0.01)
except queue.Full:
    saw("full", bounded.get())

near, far = multiprocessing.Pipe()
near.send("ping")
saw(far.poll(1), far.recv())
near.close()
try:
    far.recv()
except EOFError:
    saw("closed")

again = multiprocessing.RLock()
with again, again:
    saw(lock.acquire(), lock.acquire(False))
