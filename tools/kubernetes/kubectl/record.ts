import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ROOT } from '../../../src/node/system/paths.ts'
import type { Pod } from '../../../src/contract/kubernetes.ts'
import { isoSecond } from '../../../src/lib/calendar.ts'
import { splitWords } from '../../../src/lib/shell-split.ts'
import type { Api } from '../api.ts'
import { startControlPlane, type KubectlResult } from '../control-plane.ts'
import { COMMANDS, FILES, normalised, statusFor } from './session.ts'

const RECORDING = 'tests/servers/kubernetes/kubectl/real-kubectl.json'
const PODS = '/api/v1/namespaces/default/pods'
/** The controllers count as settled once no pod has changed for this long (ms). */
const QUIET = 1500

/** Records what the real kubectl prints in the session, for tests/servers/kubernetes/kubectl/reference.test.ts. */
export async function recordKubectl(): Promise<number> {
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-kubectl-'))
  for (const [file, text] of Object.entries(FILES)) {
    fs.mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true })
    fs.writeFileSync(path.join(cwd, file), text)
  }
  const real = await startControlPlane()
  try {
    const settled = await standInForKubelet(real.api)
    const results: ({ line: string } & KubectlResult)[] = []
    for (const line of COMMANDS) {
      const { code, stdout, stderr } = await real.kubectl(splitWords(line).words, { cwd })
      results.push({ line, code, stdout: normalised(stdout), stderr: normalised(stderr) })
      if (stdout !== '' && !/^(get|describe|wait)/.test(line)) await settled()
    }
    fs.writeFileSync(path.join(ROOT, RECORDING), `${JSON.stringify(results, null, 2)}\n`)
    console.log(`${results.length} commands recorded in ${RECORDING}`)
    return 0
  } finally {
    await real.stop()
    fs.rmSync(cwd, { recursive: true })
  }
}

/** Returns a function that waits until the pods have stopped changing. */
async function standInForKubelet(api: Api): Promise<() => Promise<void>> {
  const started = new Set<string>()
  let changes = 0
  const look = async (pod: Pod): Promise<void> => {
    const { name, deletionTimestamp } = pod.metadata
    changes++
    if (deletionTimestamp) await api.request('DELETE', `${PODS}/${name}?gracePeriodSeconds=0`)
    if (started.has(name)) return
    started.add(name)
    const status = statusFor(pod, started.size, isoSecond(Date.now()))
    // Only a pod on a node becomes an endpoint.
    await api.request('POST', `${PODS}/${name}/binding`, { metadata: { name }, target: { name: 'lab' } })
    await api.request('PATCH', `${PODS}/${name}/status`, { status })
  }
  await api.request('POST', '/api/v1/nodes', { metadata: { name: 'lab' } })
  const unlessGone = (error: Error): void => {
    if (!/not found|being deleted/.test(error.message)) throw error
  }
  await api.watch<Pod>(PODS, (pod) => void look(pod).catch(unlessGone))
  return async () => {
    for (let seen = -1; seen !== changes; await sleep(QUIET)) seen = changes
  }
}
