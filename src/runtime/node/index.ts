import { fileURLToPath } from 'node:url'
import { Worker } from 'node:worker_threads'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { OpenChannel } from '../client/channel.ts'
import { createRemoteRuntime } from '../client/remote-runtime.ts'
import type { CheckpointWriterOptions } from '../client/save-checkpoints.ts'
import { serveFileRequest, type FetchFile } from '../remote/file-requests.ts'

const IMAGE = fileURLToPath(new URL('../../../public/sandbox', import.meta.url))

interface NodeOptions {
  folder?: string
  judges?: number
  returns?: boolean
  saving?: CheckpointWriterOptions
  worker?: URL
  /** In a WebContainer: gets a file that the folder lacks. */
  fetchFile?: FetchFile | undefined
}

const refuseFile: FetchFile = (path) => Promise.reject(new Error(`The sandbox's ${path} is missing or incomplete.`))

/** Opens engines in worker threads. `close` ends those that are still starting. */
export function openWorkers(options: Pick<NodeOptions, 'folder' | 'worker' | 'fetchFile'> = {}): {
  open: OpenChannel
  close(): void
} {
  const folder = options.folder ?? IMAGE
  const starting = new Set<Worker>()
  const open: OpenChannel = (handlers, onProgress) =>
    new Promise((resolve, reject) => {
      const worker = new Worker(options.worker ?? new URL('./worker.ts', import.meta.url), { workerData: { folder } })
      starting.add(worker)
      let ready = false
      let closed = false
      const gone = (reason: string) => {
        starting.delete(worker)
        if (closed) return
        closed = true
        if (ready) handlers.failed(reason)
        else reject(new Error(reason))
      }
      worker.on('message', (message: { type?: string; phase?: string }) => {
        if (serveFileRequest(message, options.fetchFile ?? refuseFile, (sent) => worker.postMessage(sent))) return
        if (message.type !== 'progress') {
          handlers.message(message)
          return
        }
        onProgress(message as never)
        if (message.phase !== 'ready') return
        ready = true
        starting.delete(worker)
        resolve({
          post: (sent) => worker.postMessage(sent),
          close: () => {
            closed = true
            void worker.terminate()
          },
        })
      })
      worker.on('error', (error) => gone(getErrorMessage(error)))
      worker.on('exit', (code) => gone(`the sandbox's thread ended with code ${code}`))
    })
  // A worker may spend seconds on a snapshot of its own, which nobody needs any longer.
  return { open, close: () => starting.forEach((worker) => void worker.terminate()) }
}

/** The sandbox in worker threads of this Node process, for the command line and tests. */
export function createNodeRuntime(options: NodeOptions = {}): SandboxRuntime {
  const workers = openWorkers(options)
  const runtime = createRemoteRuntime(workers.open, {
    returns: options.returns ?? false,
    ...(options.saving ? { saving: options.saving } : {}),
    ...(options.judges === undefined ? {} : { judges: () => options.judges! }),
  })
  const dispose = (): void => {
    runtime.dispose()
    workers.close()
  }
  return { ...runtime, dispose }
}
