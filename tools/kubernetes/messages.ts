import fs from 'node:fs'
import { getErrorMessage } from '../../src/lib/error-message.ts'
import { readManifests } from '../../src/lab/kubernetes/manifests.ts'
import type { RealControlPlane } from './control-plane.ts'
import { mistakes } from './samples.ts'

/** Compares what a lab and the real API server say about manifests with one mistake each. */

export const KNOWN_DIFFERENCES = [
  // The real server accepts these in a dry run.
  'Service spec.ports.0.nodePort = -1',
  'Service spec.ports.0.nodePort = 70000',
  // The real server also complains about the node port that it has just chosen.
  'Service spec.ports.1 repeated',
  // Go takes a list of numbers for bytes.
  'Secret data.USER = []',
]

/** What a lab says about a manifest, joined as the API server does it; '' if it is valid. */
export function simulatedMessage(manifest: object): string {
  const { problems } = readManifests({ 'a.json': JSON.stringify(manifest) }, ['a.json'])
  const messages = problems.map(({ message }) => message).filter((one) => !one.startsWith('a lab does not support'))
  const start = /^.*? is invalid: /.exec(messages[0] ?? '')?.[0]
  if (start === undefined || messages.length === 1) return messages[0] ?? ''
  return `${start}[${messages.map((one) => one.slice(start.length)).join(', ')}]`
}

async function realMessage({ api }: RealControlPlane, manifest: { apiVersion: string; kind: string }): Promise<string> {
  const { apiVersion, kind } = manifest
  const collection = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/default/${kind.toLowerCase()}s`
  return api.request('POST', `${collection}?dryRun=All&fieldValidation=Strict`, manifest).then(
    () => '',
    (error: unknown) =>
      getErrorMessage(error).replace(/^.*? cannot be handled as a \w+: (strict decoding error: )?/, ''),
  )
}

export const RECORDED = new URL('../../tests/lab/kubernetes/real-messages.json', import.meta.url)

/** Keeps one message of each wording, by the label of its mistake, so that the quick tests need no server. */
export function recordMessages(results: readonly { label: string; theirs: string }[]): void {
  const wording = (message: string): string => message.replaceAll(/"[^"]*"|-?\d+|[\w[\]]+\.[\w.[\]]+/g, '')
  const compared = results.filter(({ label }) => !KNOWN_DIFFERENCES.includes(label))
  const kept = new Map(compared.map(({ label, theirs }) => [wording(theirs), [label, theirs] as const]))
  fs.writeFileSync(RECORDED, `${JSON.stringify(Object.fromEntries(kept.values()), null, 2)}\n`)
}

export async function compareMessages(
  real: RealControlPlane,
): Promise<{ label: string; ours: string; theirs: string }[]> {
  const results = []
  for (const { label, manifest } of mistakes())
    results.push({ label, ours: simulatedMessage(manifest), theirs: await realMessage(real, manifest) })
  return results
}
