import { isSeq } from 'yaml'
import { addEntry, addItem, fragment, keysAt, listToMap, nodeAt } from './yaml.ts'

export type Condition = 'service_started' | 'service_healthy'

/** Appends a service, given as YAML. */
export const addService = (text: string, name: string, yaml: string, comment = ''): string =>
  addEntry(text, ['services'], name, fragment(yaml), comment)

export const addVolume = (text: string, name: string): string => addEntry(text, ['volumes'], name, {})

/** Adds a variable in the form that the service uses: a list or a map. */
export function addVariable(text: string, service: string, name: string, value: string): string {
  const path = ['services', service, 'environment']
  if (isSeq(nodeAt(text, path))) return addItem(text, path, `${name}=${value}`)
  // Services that share their settings by an anchor get the variable together.
  return keysAt(text, path).includes(name) ? text : addEntry(text, path, name, value)
}

/** Makes a service wait for another. A list cannot wait for a health check, so it becomes a map if it has to. */
export function addDependency(text: string, service: string, on: string, condition: Condition): string {
  const path = ['services', service, 'depends_on']
  const present = nodeAt(text, path)
  if (!isSeq(present)) return keysAt(text, path).includes(on) ? text : addEntry(text, path, on, { condition })
  if (present.toJSON().includes(on)) return text
  if (condition === 'service_started') return addItem(text, path, on)
  const waiting = fragment(`{condition: ${condition}}`)
  return addEntry(listToMap(text, path, '{condition: service_started}'), path, on, waiting)
}
