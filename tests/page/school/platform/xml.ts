import { expect } from 'vitest'

export interface Element {
  name: string
  attributes: Record<string, string>
  children: Element[]
  text: string
}

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" }
const unescaped = (text: string): string =>
  text.replace(/&([^;]*);/g, (_, name: string) => ENTITIES[name] ?? expect.fail(`&${name};`))

/** Parses the parts of XML that a manifest may use, and fails on anything else. */
export function readXml(source: string): Element {
  const root: Element = { name: '', attributes: {}, children: [], text: '' }
  const open = [root]
  const rest = source
    .replace(/^<\?xml version="1\.0" encoding="UTF-8"\?>\n/, '')
    .replace(
      /<(\/?)([\w:]+)((?:\s+[\w:]+="[^"<]*")*)\s*(\/?)>|[^<]+/g,
      (token, closing: string, name?: string, list = '', isEmpty = '') => {
        if (name === undefined) open.at(-1)!.text += unescaped(token)
        else if (closing !== '') expect(open.pop()!.name).toBe(name)
        else {
          const attributes = Object.fromEntries(
            [...String(list).matchAll(/([\w:]+)="([^"]*)"/g)].map(([, key, value]) => [key!, unescaped(value!)]),
          )
          const element = { name, attributes, children: [], text: '' }
          open.at(-1)!.children.push(element)
          if (isEmpty === '') open.push(element)
        }
        return ''
      },
    )
  expect([rest, open.length, root.children.length]).toEqual(['', 1, 1])
  return root.children[0]!
}

export const allIn = (element: Element): Element[] => [element, ...element.children.flatMap(allIn)]

/** The rules for an element: its children in order, as a pattern of their names, and its required attributes. */
export type Schema = Record<string, { children: RegExp; attributes?: string[] }>

export function expectValid(root: Element, schema: Schema): void {
  for (const { name, attributes, children } of allIn(root)) {
    const rule = schema[name]
    expect(rule, `no <${name}> in the schema`).toBeDefined()
    expect(children.map((child) => `${child.name} `).join(''), `in <${name}>`).toMatch(rule!.children)
    expect(Object.keys(attributes), `of <${name}>`).toEqual(expect.arrayContaining(rule!.attributes ?? []))
  }
}
