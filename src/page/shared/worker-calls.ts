import { createBirpc, type BirpcReturn } from 'birpc'

export type WorkerCalls<Functions extends object> = BirpcReturn<Functions, object>

/** Returns the functions that a worker offers. If it fails, or after `$close`, it is terminated and all calls reject. */
export function callWorker<Functions extends object>(worker: Worker): WorkerCalls<Functions> {
  const calls = createBirpc<Functions, object>(
    {},
    {
      post: (message) => worker.postMessage(message),
      on: (receive) => worker.addEventListener('message', ({ data }) => receive(data)),
      off: () => worker.terminate(),
      timeout: -1,
    },
  )
  // The event has no message if the script could not be loaded.
  worker.onerror = ({ message }) => calls.$close(new Error(message || 'a part of the page could not be loaded'))
  return calls
}

/** In a worker: lets the page call these functions. */
export function offerToPage(functions: object): void {
  createBirpc(functions, {
    post: (message) => self.postMessage(message),
    on: (receive) => self.addEventListener('message', ({ data }) => receive(data)),
  })
}
