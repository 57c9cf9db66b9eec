import { collectGarbage } from '../../../lib/collect-garbage.ts'

// V8 keeps the heap of an ended worker for reuse, until any thread collects all its garbage. In the page's own thread,
// that would stall typing, so this one does nothing else.

/** How long (ms) an idle worker takes to end, and a busy one, which Chromium stops after two seconds. */
const [IDLE_MS, BUSY_MS] = [300, 2500]

setTimeout(collectGarbage, IDLE_MS)
setTimeout(() => {
  collectGarbage()
  self.close()
}, BUSY_MS)
