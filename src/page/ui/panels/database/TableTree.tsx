import { ChevronDown, ChevronRight, Database, Eye, Server, Table2, type LucideIcon } from 'lucide-react'
import { useState, type KeyboardEvent } from 'react'
import type { Table, TableChoice } from '../../../../contract/inspection.ts'
import { countText, numberText } from '../../../../views/reducers/index.ts'
import { tableKey, tableLabel, type Reading } from './readings.ts'
import styles from './TableTree.module.css'

/** A server, one of its databases, or a table. */
export interface Selection {
  server: string
  choice: TableChoice
}

interface TreeNode extends Selection {
  id: string
  level: number
  icon: LucideIcon
  label: string
  /** What a screen reader says. */
  name: string
  /** What stands behind the label: the number of rows, or a word. */
  note: string
  children: TreeNode[]
}

const idOf = ({ server, choice }: Selection): string => `${server} ${tableKey(choice)}`

/** The lab's servers, their databases and their tables. It is fully expanded until the learner collapses a part. */
export function TableTree({
  servers,
  readingOf,
  selected,
  onSelect,
}: {
  servers: readonly string[]
  readingOf(server: string): Reading
  selected: Selection
  onSelect(selection: Selection): void
}) {
  const [collapsed, setCollapsed] = useState<ReadonlySet<string>>(new Set())
  const [focused, setFocused] = useState('')
  const flatten = (siblings: TreeNode[]): (TreeNode & { position: number; size: number })[] =>
    siblings.flatMap((node, i) => [
      { ...node, position: i + 1, size: siblings.length },
      ...(collapsed.has(node.id) ? [] : flatten(node.children)),
    ])
  const nodes = flatten(servers.map((server) => serverNode(server, readingOf(server))))
  const tabStop = [focused, idOf(selected)].find((id) => nodes.some((node) => node.id === id)) ?? nodes[0]?.id
  const isOpen = ({ id, children }: TreeNode) => (children.length === 0 ? undefined : !collapsed.has(id))
  const toggle = ({ id }: TreeNode) =>
    setCollapsed(new Set(collapsed.has(id) ? [...collapsed].filter((one) => one !== id) : [...collapsed, id]))

  const onKey = (event: KeyboardEvent<HTMLElement>, node: TreeNode, at: number) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const to = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      ArrowRight: isOpen(node) ? at + 1 : at,
      ArrowLeft: nodes.findLastIndex(({ level }, i) => i < at && level < node.level),
      Home: 0,
      End: nodes.length - 1,
    }[event.key]
    if (event.key === 'Enter' || event.key === ' ') onSelect(node)
    else if (to === undefined) return
    else if (isOpen(node) !== undefined && event.key === (isOpen(node) ? 'ArrowLeft' : 'ArrowRight')) toggle(node)
    else (event.currentTarget.parentElement!.children[to] as HTMLElement | undefined)?.focus()
    event.preventDefault()
  }
  return (
    <div className={styles.tree} role="tree" aria-label="Tables">
      {nodes.map((node, at) => (
        <div
          key={node.id}
          className={styles.node}
          role="treeitem"
          aria-label={node.name}
          aria-level={node.level}
          aria-posinset={node.position}
          aria-setsize={node.size}
          aria-expanded={isOpen(node)}
          aria-selected={node.id === idOf(selected)}
          tabIndex={node.id === tabStop ? 0 : -1}
          title={node.name}
          data-testid={node.choice.name === undefined ? undefined : 'database-table'}
          onFocus={() => setFocused(node.id)}
          onClick={() => onSelect(node)}
          onKeyDown={(event) => onKey(event, node, at)}
        >
          <span
            className={styles.twisty}
            onClick={(event) => {
              if (isOpen(node) === undefined) return
              event.stopPropagation()
              toggle(node)
            }}
          >
            {isOpen(node) === true && <ChevronDown aria-hidden />}
            {isOpen(node) === false && <ChevronRight aria-hidden />}
          </span>
          <node.icon aria-hidden />
          <span className={styles.label}>{node.label}</span> <span className={styles.note}>{node.note}</span>
        </div>
      ))}
    </div>
  )
}

const treeNode = (node: Omit<TreeNode, 'id'>): TreeNode => ({ ...node, id: idOf(node) })

const serverNode = (server: string, { contents }: Reading): TreeNode =>
  treeNode({
    server,
    choice: {},
    level: 1,
    icon: Server,
    label: server,
    name: `Server ${server}`,
    note: '',
    children: (contents?.databases ?? []).map(({ name, tables, error }) => {
      const note = error === undefined ? (tables.length === 0 ? 'empty' : '') : 'error'
      return treeNode({
        server,
        choice: { database: name },
        level: 2,
        icon: Database,
        label: name,
        name: `Database ${name}${note && `, ${note}`}`,
        note,
        children: tables.map((table) => tableNode(server, table)),
      })
    }),
  })

function tableNode(server: string, table: Table): TreeNode {
  const { database, schema, name, isView, count } = table
  const label = tableLabel(table)
  return treeNode({
    server,
    choice: { database, schema, name },
    level: 3,
    icon: isView ? Eye : Table2,
    label,
    name: isView ? `View ${label}` : `Table ${label}, ${count === null ? 'locked' : countText(count, 'row')}`,
    note: isView ? '' : count === null ? 'locked' : numberText(count),
    children: [],
  })
}
