import type { ModelMeta } from '../../contract/inference.ts'
import { concat } from '../../lib/bytes.ts'
import {
  fieldToBytes,
  readProtoFields,
  readRepeatedInt64,
  fieldToString,
  writeField,
} from '../../protocols/protobuf/fields.ts'

/** What the WebAssembly module does not tell about a model, read from its file (onnx.proto). */
export interface ModelFile {
  meta: ModelMeta
  /** The files beside the model that contain its weights. */
  external: string[]
  /** Whether the model draws random numbers, so that the state of its session changes with each run. */
  isRandom: boolean
  /** Outputs that list the probabilities of classes, by their names. */
  maps: Map<string, ClassMap>
  /** The bytes to run: those of the file, with `maps` as plain tensors. */
  bytes: Uint8Array
}

export interface ClassMap {
  type: string
  classes: (string | bigint)[]
}

/** The numbers of the fields in onnx.proto that are read here. */
const MODEL = { producer: 2, domain: 4, version: 5, description: 6, graph: 7, custom: 14 }
const GRAPH = { node: 1, name: 2, initializer: 5, description: 10, output: 12 }
const NODE = { input: 1, output: 2, name: 3, type: 4, attribute: 5, domain: 7 }
const ATTRIBUTE = { name: 1, tensor: 5, graph: 6, ints: 8, strings: 9, tensors: 10, graphs: 11 }
const TENSOR = { external: 13 }
const VALUE = { name: 1, type: 2 }
const TENSOR_TYPE = 1,
  FLOAT = new Uint8Array([8, 1])

const RANDOM = new Set([
  'RandomNormal',
  'RandomNormalLike',
  'RandomUniform',
  'RandomUniformLike',
  'Multinomial',
  'Bernoulli',
])

/** Reads a model's file. Throws Malformed if it is not valid Protobuf. */
export function readModelFile(bytes: Uint8Array): ModelFile {
  const meta: ModelMeta = {
    producer: '',
    graph: '',
    domain: '',
    description: '',
    graphDescription: '',
    version: null,
    custom: {},
  }
  const found: ModelFile = { meta, external: [], isRandom: false, maps: new Map(), bytes }
  const parts: Uint8Array[] = []
  for (const { number, value, start, end } of readProtoFields(bytes)) {
    let part = bytes.subarray(start, end)
    if (number === MODEL.producer) meta.producer = fieldToString(value)
    else if (number === MODEL.domain) meta.domain = fieldToString(value)
    else if (number === MODEL.version) meta.version = Number(BigInt.asIntN(64, value as bigint))
    else if (number === MODEL.description) meta.description = fieldToString(value)
    else if (number === MODEL.custom) {
      const [key, entry] = pairIn(fieldToBytes(value))
      meta.custom[key] = entry
    } else if (number === MODEL.graph) {
      const graph = fieldToBytes(value)
      readGraph(graph, found)
      if (found.maps.size > 0) part = writeField(MODEL.graph, withoutMaps(graph, found.maps))
    }
    parts.push(part)
  }
  if (found.maps.size > 0) found.bytes = concat(parts)
  return found
}

/** A key and its value (StringStringEntryProto). */
function pairIn(message: Uint8Array): [key: string, value: string] {
  const texts = new Map([...readProtoFields(message)].map(({ number, value }) => [number, fieldToString(value)]))
  return [texts.get(1) ?? '', texts.get(2) ?? '']
}

function readGraph(graph: Uint8Array, found: ModelFile): void {
  const outputs = new Set<string>()
  const zips: { output: string; map: ClassMap }[] = []
  for (const { number, value } of readProtoFields(graph)) {
    if (number === GRAPH.name) found.meta.graph = fieldToString(value)
    else if (number === GRAPH.description) found.meta.graphDescription = fieldToString(value)
    else if (number === GRAPH.initializer) readTensor(fieldToBytes(value), found)
    else if (number === GRAPH.output) outputs.add(nameIn(fieldToBytes(value), VALUE.name))
    else if (number === GRAPH.node) {
      const node = fieldToBytes(value)
      if (nameIn(node, NODE.type) === 'ZipMap') zips.push({ output: nameIn(node, NODE.output), map: classMap(node) })
      readNode(node, found)
    }
  }
  for (const { output, map } of zips) if (outputs.has(output)) found.maps.set(output, map)
}

function readNode(node: Uint8Array, found: ModelFile): void {
  for (const { number, value } of readProtoFields(node)) {
    if (number === NODE.type) found.isRandom ||= RANDOM.has(fieldToString(value))
    if (number !== NODE.attribute) continue
    for (const inner of readProtoFields(fieldToBytes(value))) {
      if (inner.number === ATTRIBUTE.tensor || inner.number === ATTRIBUTE.tensors)
        readTensor(fieldToBytes(inner.value), found)
      else if (inner.number === ATTRIBUTE.graph || inner.number === ATTRIBUTE.graphs)
        readInnerGraph(fieldToBytes(inner.value), found)
    }
  }
}

/** The graph of a loop or a condition. */
function readInnerGraph(graph: Uint8Array, found: ModelFile): void {
  for (const { number, value } of readProtoFields(graph)) {
    if (number === GRAPH.node) readNode(fieldToBytes(value), found)
    else if (number === GRAPH.initializer) readTensor(fieldToBytes(value), found)
  }
}

function readTensor(tensor: Uint8Array, found: ModelFile): void {
  for (const { number, value } of readProtoFields(tensor)) {
    if (number !== TENSOR.external) continue
    const [key, location] = pairIn(fieldToBytes(value))
    if (key === 'location' && !found.external.includes(location)) found.external.push(location)
  }
}

const nameIn = (message: Uint8Array, wanted: number): string => {
  for (const { number, value } of readProtoFields(message)) if (number === wanted) return fieldToString(value)
  return ''
}

function classMap(zip: Uint8Array): ClassMap {
  for (const { number, value } of readProtoFields(zip)) {
    if (number !== NODE.attribute) continue
    const fields = [...readProtoFields(fieldToBytes(value))]
    const strings = fields
      .filter((field) => field.number === ATTRIBUTE.strings)
      .map((field) => fieldToString(field.value))
    if (strings.length > 0) return { type: 'seq(map(string,tensor(float)))', classes: strings }
    const ints = fields
      .filter((field) => field.number === ATTRIBUTE.ints)
      .flatMap((field) => readRepeatedInt64(field.value))
    if (ints.length > 0) return { type: 'seq(map(int64,tensor(float)))', classes: ints }
  }
  return { type: 'seq(map(int64,tensor(float)))', classes: [] }
}

/**
 * Replaces ZipMap, which turns a table of probabilities into a list of maps: the WebAssembly module can run it but
 * cannot return its result. Its input is returned instead.
 */
function withoutMaps(graph: Uint8Array, maps: ReadonlyMap<string, unknown>): Uint8Array {
  return concat(
    [...readProtoFields(graph)].map(({ number, value, start, end }) => {
      const message = fieldToBytes(value)
      if (number === GRAPH.node && nameIn(message, NODE.type) === 'ZipMap' && maps.has(nameIn(message, NODE.output))) {
        return writeField(
          GRAPH.node,
          concat([
            writeField(NODE.input, nameIn(message, NODE.input)),
            writeField(NODE.output, nameIn(message, NODE.output)),
            writeField(NODE.name, nameIn(message, NODE.name)),
            writeField(NODE.type, 'Identity'),
          ]),
        )
      }
      if (number === GRAPH.output && maps.has(nameIn(message, VALUE.name))) {
        return writeField(
          GRAPH.output,
          concat([
            writeField(VALUE.name, nameIn(message, VALUE.name)),
            writeField(VALUE.type, writeField(TENSOR_TYPE, FLOAT)),
          ]),
        )
      }
      return graph.subarray(start, end)
    }),
  )
}
