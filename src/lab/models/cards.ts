import { sha256 } from '@noble/hashes/sha2.js'
import { toFileBytes, computeBinarySize, type FileContent } from '../../contract/files.ts'
import type { ModelCard } from '../../contract/model-card.ts'
import { parseModelPath } from '../../contract/model-events.ts'
import { toHex } from '../../lib/bytes.ts'
import { getParentFolder } from '../paths.ts'
import { createProblems } from '../problems.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readCard } from './card.ts'

const CARD = /(^|\/)(?<name>[^/]+\.)?model\.ya?ml$/

/** No run can use a larger model. */
const MAX_MODEL_BYTES = 100 * 1024 * 1024

/**
 * Reads the cards of a project's models: `model.yaml` beside a model, or `delivery.model.yaml` beside delivery.onnx. A
 * card only describes, so the lab starts without one that has a mistake, and a note says what is wrong. Other projects
 * may have a model.yaml without any model: that is no card.
 */
export function readCards(files: LabFiles): { cards: ModelCard[]; notes: string[] } {
  const [cards, notes]: [ModelCard[], string[]] = [[], []]
  for (const path of Object.keys(files).sort()) {
    const found = CARD.exec(path)
    const model = found && modelBeside(files, getParentFolder(path), found.groups?.['name'] ?? '')
    if (!model) continue
    const problems = createProblems(path)
    const card = readCard(files, path, problems)
    if (card && problems.list.length === 0)
      cards.push({ ...named(model), ...card, file: path, hash: hashOf(files, model) })
    for (const { file, line, message, help } of problems.list)
      notes.push(`${file}:${line}: ${message}, so this model has no card. ${help}`)
  }
  return { cards, notes }
}

const named = (path: string): Pick<ModelCard, 'model' | 'version'> => parseModelPath(path)

/** The model that a card describes: the one with its name, or else the only one in the folder. */
function modelBeside(files: LabFiles, folder: string, name: string): string | null {
  const models = Object.keys(files).filter((path) => getParentFolder(path) === folder && path.endsWith('.onnx'))
  const own = `${folder === '' ? '' : `${folder}/`}${name === '' ? 'model.' : name}onnx`
  return models.includes(own) ? own : name === '' && models.length === 1 ? models[0]! : null
}

/** The lab is read again after every edit, and a model seldom changes. */
const hashes = new WeakMap<object, { others: readonly FileContent[]; hash: string | null }>()

/** The hash that the runs of a model have: that of its file, and of the files beside it with its weights. */
function hashOf(files: LabFiles, path: string): string | null {
  const file = files[path]!
  if (typeof file === 'string') return toHex(sha256(toFileBytes(file)))
  const beside = Object.entries(files).filter(
    ([other, content]) =>
      typeof content !== 'string' && getParentFolder(other) === getParentFolder(path) && !other.endsWith('.onnx'),
  )
  const others = beside.map(([, content]) => content)
  const known = hashes.get(file)
  if (known?.others.length === others.length && others.every((one, i) => one === known.others[i])) return known.hash
  const hash = computeBinarySize(file) > MAX_MODEL_BYTES ? null : hashWith(toFileBytes(file), beside)
  hashes.set(file, { others, hash })
  return hash
}

function hashWith(model: Uint8Array, beside: readonly [path: string, content: FileContent][]): string {
  const text = beside.length === 0 ? '' : latin1.decode(model)
  // The model names its files. Its runs read them in this order.
  const weights = beside
    .map(([path, content]) => ({ place: text.indexOf(path.slice(path.lastIndexOf('/') + 1)), content }))
    .filter(({ place }) => place >= 0)
    .sort((a, b) => a.place - b.place)
  const hash = sha256.create().update(model)
  for (const { content } of weights) hash.update(toFileBytes(content))
  return toHex(hash.digest())
}

const latin1 = new TextDecoder('latin1')
