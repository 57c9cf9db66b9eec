import { getErrorMessage } from '../../src/lib/error-message.ts'
import { difference, record } from './compare.ts'
import { startControlPlane } from './control-plane.ts'
import { recordKubectl } from './kubectl/record.ts'
import { recordKustomize } from './kustomize/record.ts'
import { compareMessages, KNOWN_DIFFERENCES, recordMessages } from './messages.ts'
import { SCENARIOS } from './scenarios.ts'
import { findManifests, objections } from './validate.ts'

const USAGE = `node tools/kubernetes/main.ts COMMAND
  start               runs the real control plane until Ctrl-C
  messages            compares the lab's errors with the real API server's, for manifests with one mistake each
  record [NAME...]    records scenarios on the real control plane, and compares the lab with them
  kubectl             records what the real kubectl prints, for the tests of a lab's kubectl
  kustomize           records what the real Kustomize makes, and compares the lab with it
  validate [PATH...]  sends manifests to the real API server in a dry run; by default those of the course`

async function start(): Promise<number> {
  const { kubeconfig } = await startControlPlane()
  console.log(`Ready (process ${process.pid}): kubectl --kubeconfig ${kubeconfig} get pods`)
  return new Promise(() => {})
}

async function recordAndCompare(chosen: string[]): Promise<number> {
  const all = Object.keys(SCENARIOS)
  const unknown = chosen.find((name) => !all.includes(name))
  if (unknown) throw new Error(`There is no scenario "${unknown}". Choose from: ${all.join(', ')}.`)
  const names = chosen.length > 0 ? chosen : all
  await record(names)
  const differences = (await Promise.all(names.map(difference))).filter((one) => one !== null)
  for (const one of differences) console.log(one)
  console.log(`${names.length - differences.length} of ${names.length} scenarios match`)
  return differences.length === 0 ? 0 : 1
}

async function messages(): Promise<number> {
  const real = await startControlPlane({ controllers: false })
  const results = await compareMessages(real).finally(real.stop)
  recordMessages(results)
  const differing = results.filter(({ ours, theirs }) => ours !== theirs)
  for (const { label, ours, theirs } of differing) console.log(`${label}\n  lab:  ${ours}\n  real: ${theirs}`)
  console.log(`${results.length - differing.length} of ${results.length} messages match`)
  return differing.every(({ label }) => KNOWN_DIFFERENCES.includes(label)) ? 0 : 1
}

async function validate(paths: string[]): Promise<number> {
  const { found, unknown } = findManifests(paths.length > 0 ? paths : ['lessons', 'sandbox-templates'])
  for (const place of unknown) console.log(`${place}: not sent, because the check builds this manifest as it runs`)
  if (found.length === 0) throw new Error('No manifest was found.')
  const real = await startControlPlane({ controllers: false })
  const refused = await objections(real, found).finally(real.stop)
  for (const line of refused) console.log(line)
  const distinct = new Set(found.map(({ text }) => text)).size
  console.log(`${found.length - refused.length} of ${found.length} objects accepted (${distinct} distinct)`)
  return refused.length === 0 ? 0 : 1
}

// Makes Ctrl-C exit normally, so that the servers end with this process.
process.once('SIGINT', () => process.exit(130))
process.once('SIGTERM', () => process.exit(143))

const [name = '', ...args] = process.argv.slice(2)
const command = new Map([
  ['start', start],
  ['record', recordAndCompare],
  ['messages', messages],
  ['validate', validate],
  ['kubectl', recordKubectl],
  ['kustomize', recordKustomize],
]).get(name)
try {
  if (!command) throw new Error(USAGE)
  process.exit(await command(args))
} catch (error) {
  console.error(getErrorMessage(error))
  process.exit(1)
}
