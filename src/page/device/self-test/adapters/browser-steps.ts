import { deleteDB, openDB } from 'idb'
import { checkBrowserSupport } from '../../../../runtime/local/browser-support.ts'
import { describeStorage } from '../../../shared/stores/storage/durability.ts'
import type { StepResult } from '../stores/self-test.ts'
import { failureIfMissing, filesOfPage, isKeptOffline } from './missing-files.ts'
import { failed, passed, skipped, type Step } from './step.ts'

const PROBE = 'faultline-self-test'
const ALLOW_STORAGE = 'Allow cookies and site data for this site, and leave any private window.'

export const browserSteps = (base: URL): Step[] => [
  { id: 'storage', title: 'Storage', limit: 30, help: ALLOW_STORAGE, run: testStorage },
  {
    id: 'service-worker',
    title: 'Service worker',
    limit: 120,
    help: `The course still works online. ${ALLOW_STORAGE}`,
    run: () => testServiceWorker(base),
  },
  {
    id: 'jspi',
    title: 'WebAssembly with JSPI',
    limit: 30,
    help: '',
    run() {
      const lacking = checkBrowserSupport(globalThis)
      return lacking
        ? failed(`This browser cannot run labs in the page. ${lacking.message}`, lacking.help)
        : passed('This browser has every feature that the built-in sandbox needs.')
    },
  },
]

async function testStorage(): Promise<StepResult> {
  const { risk, title, text } = await describeStorage()
  if (risk === 'blocked') return failed(`${title} ${text}`, ALLOW_STORAGE)
  const database = await openDB(PROBE, 1, { upgrade: (opened) => void opened.createObjectStore('probe') })
  try {
    await database.put('probe', 'written', 'key')
    if ((await database.get('probe', 'key')) !== 'written') throw new Error('IndexedDB lost a saved test value.')
  } finally {
    database.close()
    await deleteDB(PROBE)
  }
  return passed(
    `Saving works. ${title} ${text}`,
    risk === 'persistent' ? '' : 'Download a backup from the Progress page now and then.',
  )
}

async function testServiceWorker(base: URL): Promise<StepResult> {
  if (!isKeptOffline())
    return skipped('This page was opened by a host, a platform or a development server, and is not kept offline.')
  if (!isSecureContext)
    return failed(
      'Browsers do not allow service workers over plain HTTP.',
      'To work offline, open the site over HTTPS.',
    )
  if (!('serviceWorker' in navigator)) throw new Error('This browser has no service workers, or has turned them off.')
  try {
    const { installing } = await navigator.serviceWorker.register(new URL('service-worker.js', base))
    if (installing === null || (await isInstalled(installing))) {
      await navigator.serviceWorker.ready
      return passed('The service worker is active, so lessons open without a network.')
    }
  } catch (error) {
    const failure = await failureIfMissing(['service-worker.js'], base)
    if (failure) return failure
    throw error
  }
  return (
    (await failureIfMissing(await filesOfPage(base), base)) ??
    failed(
      'The service worker could not cache the page.',
      'The course still works online. The disk may be full, or the site in the middle of an update: repeat the test later.',
    )
  )
}

/** Waits for the end of a worker's installation. `ready` would wait for ever after a failure. */
const isInstalled = (worker: ServiceWorker): Promise<boolean> =>
  new Promise((resolve) => {
    const settle = () => resolve(worker.state !== 'redundant')
    if (worker.state === 'installing') worker.addEventListener('statechange', settle, { once: true })
    else settle()
  })
