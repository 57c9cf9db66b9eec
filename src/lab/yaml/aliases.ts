import { Alias, isAlias, isCollection, isNode, isPair, isScalar, type Node } from 'yaml'
import { VALUE_SIZE } from '../read-budget.ts'

/** An alias takes the library longer than another value does. */
const ALIAS_SIZE = 4 * VALUE_SIZE

/** [R2] Measures what the aliases of a document stand for, without writing them out. `largest` stands for the most. */
export function measureAliases(contents: unknown): { size: number; largest: Alias | null } {
  const anchors = new Map<string, { node: Node; size: number }>()
  let [size, most, largest] = [0, 0, null as Alias | null]
  const sizeOf = (node: unknown): number => {
    if (isPair(node)) return sizeOf(node.key) + sizeOf(node.value)
    if (!isNode(node)) return 0
    if (isAlias(node)) {
      const target = anchors.get(node.source)
      rememberTarget(node, target?.node)
      const own = ALIAS_SIZE + (target?.size ?? 0)
      size += own
      if (own >= most) [most, largest] = [own, node]
      return own
    }
    const entry = { node, size: 0 }
    if (node.anchor) anchors.set(node.anchor, entry)
    const items: unknown[] = isCollection(node) ? node.items : []
    const text = isScalar(node) ? (node.source?.length ?? 0) : 0
    return (entry.size = items.reduce<number>((sum, item) => sum + sizeOf(item), VALUE_SIZE + text))
  }
  sizeOf(contents)
  return { size, largest }
}

/** Without a context, the library searches the whole document each time that it follows an alias. */
function rememberTarget(alias: Alias, target: Node | undefined): void {
  Object.defineProperty(alias, 'resolve', {
    value(this: Alias, ...[doc, context]: Parameters<Alias['resolve']>) {
      return context === undefined && this === alias ? target : Alias.prototype.resolve.call(this, doc, context)
    },
  })
}
