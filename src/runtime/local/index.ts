import { computeFilesDigest } from '../../contract/link-encoding.ts'
import { machineFailure, outOfMemory, type MemoryLoss } from '../../contract/machine-failure.ts'
import type { EngineMessage, SandboxRuntime } from '../../contract/runtime.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { isManifestOutdated } from '../../lib/site-download.ts'
import { reportUpdate, SiteUpdated, UPDATED } from '../../lib/site-update.ts'
import type { OpenChannel } from '../client/channel.ts'
import { createRemoteRuntime } from '../client/remote-runtime.ts'
import { checkBrowserSupport } from './browser-support.ts'
import { downloadAssets, type SandboxAssets } from './assets.ts'
import { compressor } from './compress.ts'
import type { Packed, Part } from './first-files.ts'
import { openFrame } from './frame.ts'
import type { UnpackedMessage } from './sandbox-files.ts'
import { cacheSnapshot } from './snapshot-cache.ts'
import { abortChecksOnUpdate } from './abort-on-update.ts'
import { hasLittleMemory, hasMuchMemory, isMemoryUnknown, isSavingData } from '../../lib/device.ts'
import { BUDGETS, countFurtherEngines, hasRoomForJudge } from '../memory-plan.ts'

/** [K26] What the page knows about this computer's memory and load. */
interface DeviceRecord {
  /** [K30] Whether to save memory at the cost of time. */
  isFrugal: () => boolean
  hasRunOut(): boolean
  ranOut(loss: MemoryLoss): void
  /** [K32] Whether a sandbox is silent because the computer is busy. */
  busy(isBusy: boolean): void
}

/** Until then, or until the first Check has ended, the connection is left to what the learner is waiting for. */
const REST_AFTER_MS = 30_000
/**
 * [G3] How long checks have to take to be worth another engine, where memory is scarce and where it is not. The estimate
 * comes from their first run, which takes about three times as long as later ones.
 */
const SLOW_CHECKS_MS = { scarce: 12_000, plentiful: 3000 }

const KILLED = machineFailure('The browser stopped the sandbox. Close other tabs and programs to free memory.').message
const REFUSED = outOfMemory().message

const NO_RECORD: DeviceRecord = {
  isFrugal: () => hasLittleMemory(navigator),
  hasRunOut: () => false,
  ranOut() {},
  busy() {},
}

/**
 * The embedded sandbox of the page. It works offline once its files are cached, and needs no account and no special
 * headers. Throws a RuntimeUnavailable if the browser lacks a feature. `isPageOutdated` tells whether the site now has
 * another version of the page, whose sandbox this page must not use.
 */
export function createLocalRuntime(
  base: string,
  isPageOutdated = async () => false,
  memory = NO_RECORD,
): SandboxRuntime {
  const lacking = checkBrowserSupport(globalThis)
  if (lacking !== null) throw lacking
  const { isFrugal } = memory
  let downloading: SandboxAssets | null = null
  let busyEngines = 0
  /** [K20] Ends all engines for good, once the site no longer has this tab's version. */
  const updated = new AbortController()

  const confirmVersion = async (...outdated: Promise<boolean>[]): Promise<void> => {
    if ((await Promise.all(outdated)).includes(true)) updated.abort(reportUpdate())
  }

  /** [K33] Fetches the remaining libraries, so that later labs need no connection. */
  const fetchRest = (): void => {
    if (!isSavingData(navigator)) downloading?.pieces.then((pieces) => pieces.fetchRest()).catch(() => {})
  }

  const open: OpenChannel = (handlers, onProgress, awaited) =>
    new Promise((resolve, reject) => {
      updated.signal.throwIfAborted()
      const isFirst = downloading === null
      const assets = (downloading ??= downloadAssets(base, onProgress))
      let ready = false
      let removeFrame = (): void => {}
      const fail = (message: string): void => {
        if (ready) handlers.failed(message)
        // An engine does not start with the files of two versions.
        else void confirmVersion(isManifestOutdated(base)).then(() => reject(new Error(message)))
      }
      updated.signal.addEventListener('abort', () => {
        removeFrame()
        if (ready) handlers.failed(UPDATED)
        else reject(updated.signal.reason as Error)
      })
      const failDownload = (error: unknown): void => {
        if (error instanceof SiteUpdated) return updated.abort(error)
        if (downloading === assets) downloading = null
        removeFrame()
        fail(machineFailure(getErrorMessage(error)).message)
      }
      const killed = (): void => {
        removeFrame()
        memory.ranOut('sandbox')
        fail(KILLED)
        // Sandboxes that were opened before the loss was noticed have the normal settings.
        runtime.prepareCheck?.(null)
        runtime.release?.()
      }

      const begin = async (): Promise<void> => {
        // If the manifest is missing, there is no sandbox at all.
        const manifest = await assets.manifest
        const pieces = await assets.pieces
        const first = await assets.first
        const frame = await openFrame(await assets.worker, fail, killed)
        const { port, isStalled } = frame
        const unsubscribe = pieces.subscribe((name, blob) => port.postMessage({ type: 'part', name, blob }))
        const remove = (keepsCode = false): void => {
          unsubscribe()
          if (keepsCode) frame.retire()
          else frame.remove()
        }
        removeFrame = remove
        if (updated.signal.aborted) return remove()
        let restSent = false
        const sendRest = (): void => {
          if (!restSent)
            void assets
              .more()
              .then((parts) => sendParts(port, parts))
              .then(() => pieces.fetchCommon())
              .then(() => void setTimeout(fetchRest, REST_AFTER_MS))
              .then(() => (isFirst ? confirmVersion(isManifestOutdated(base)) : undefined))
              .catch(failDownload)
          restSent = true
        }
        port.onmessage = (event: MessageEvent<EngineMessage | UnpackedMessage>) => {
          const message = event.data
          if (message.type === 'unpacked') return void first.keep(message.name, message.blob)
          if (failureIn(message) === REFUSED) memory.ranOut('refused')
          if (message.type === 'progress') {
            onProgress(message)
            // An engine that cannot use the snapshot needs all files to start.
            if (message.phase === 'cold-boot') sendRest()
            if (message.phase !== 'ready') return
            ready = true
            sendRest()
            resolve({
              post: (sent) => port.postMessage(sent),
              close: () => remove(!isFrugal()),
              isStalled,
              busy: (isBusy) => memory.busy((busyEngines += isBusy ? 1 : -1) > 0),
            })
          } else if (message.type === 'failed' && !ready) {
            // The browser may have deleted the stored files, so the next engine looks for them again.
            if (downloading === assets) downloading = null
            remove()
            fail(message.message)
          } else if (message.type === 'rare') {
            const { archive } = message
            const sending = pieces.has(archive)
              ? pieces.fetchMissed(archive)
              : assets.rare(archive).then((part) => sendParts(port, [part]))
            sending.catch((error: unknown) => {
              if (error instanceof SiteUpdated) updated.abort(error)
              else port.postMessage({ type: 'lost', name: archive, reason: getErrorMessage(error) })
            })
          } else handlers.message(message)
        }
        void awaited.then(() => {
          if (!ready) port.postMessage({ type: 'hurry' })
        })
        port.postMessage({ type: 'manifest', manifest })
        const { parts, packed } = await first.delivery
        await sendParts(port, parts)
        if (packed) await sendPacked(port, packed)
        // The engine starts meanwhile.
        if (isFirst) await confirmVersion(isManifestOutdated(base), isPageOutdated())
      }
      begin().catch(failDownload)
    })

  const budget = (): number => (isFrugal() ? BUDGETS.small : hasMuchMemory(navigator) ? BUDGETS.large : BUDGETS.usual)
  let build: Promise<string> | undefined
  const runtime = createRemoteRuntime(open, {
    // It is asked only once an engine is open.
    saving: { build: () => (build ??= buildOf(downloading!)), compress: compressor() },
    returns: true,
    rests: true,
    budget,
    slowChecksMs: SLOW_CHECKS_MS[hasMuchMemory(navigator) ? 'plentiful' : 'scarce'],
    judges: (lab, needed) =>
      isFrugal() ? 0 : countFurtherEngines(lab, budget(), navigator.hardwareConcurrency, needed),
    canLabEngineJudge(lab, isRunning, engines) {
      // [G4] Firefox and Safari get the frugal settings only because they do not report their memory.
      if (isFrugal() && (memory.hasRunOut() || !isMemoryUnknown(navigator))) return false
      // A single judge without a running lab takes no more than Check would.
      return (engines === 1 && !isRunning && !isFrugal()) || hasRoomForJudge(lab, budget() / engines, isRunning)
    },
    onSnapshot: (bytes) => {
      void downloading?.manifest.then((manifest) => cacheSnapshot(manifest, bytes))
    },
  })
  const check: SandboxRuntime['check'] = (...given) => runtime.check(...given).finally(fetchRest)
  return abortChecksOnUpdate({ ...runtime, check }, updated.signal)
}

/** Why a task of the engine has ended, if the message says so. It is not validated yet. */
function failureIn(message: EngineMessage): unknown {
  if (message.type === 'failed') return message.message
  if (message.type === 'verdict') return message.error
  if (message.type === 'exited') return message.detail
  return message.type === 'ended' ? message.summary?.detail : undefined
}

/** The manifest has the hashes of all files besides the worker's script. */
const buildOf = async ({ manifest, worker }: SandboxAssets): Promise<string> =>
  computeFilesDigest({ manifest: JSON.stringify(await manifest), worker: await worker })

/** Sends each part as soon as it has arrived. */
async function sendParts(port: MessagePort, parts: Part[]): Promise<void> {
  await Promise.all(parts.map(async ({ name, blob }) => port.postMessage({ type: 'part', name, blob: await blob })))
}

/** Sends the packed files while they arrive, so that the engine can unpack and compile them meanwhile. */
async function sendPacked(port: MessagePort, { download, isWanted }: Packed): Promise<void> {
  for await (const bytes of download.chunks()) port.postMessage({ type: 'packed', bytes })
  port.postMessage({ type: 'packed', bytes: null, isWanted: await isWanted })
}
