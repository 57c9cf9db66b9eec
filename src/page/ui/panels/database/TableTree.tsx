import { Database, Eye, Server, Table2, type LucideIcon } from 'lucide-react'
import { useState } from 'react'
import type { Table, TableChoice } from '../../../../contract/table-inspection.ts'
import { countText, numberText } from '../../../../views/reducers/index.ts'
import { Tree, type TreeRow } from '../../design/Tree.tsx'
import { tableKey, tableLabel, type Reading } from './readings.ts'
import styles from './TableTree.module.css'

/** A server, one of its databases, or a table. */
export interface Selection {
  server: string
  choice: TableChoice
}

interface TreeNode extends Selection, TreeRow {
  icon: LucideIcon
  /** What a screen reader says. */
  label: string
  /** What stands after the name: the number of rows, or a word. */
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
  const visible = (node: TreeNode): TreeNode[] => {
    if (node.children.length === 0) return [node]
    const isExpanded = !collapsed.has(node.id)
    return [{ ...node, isExpanded }, ...(isExpanded ? node.children.flatMap(visible) : [])]
  }
  const toggle = ({ id }: TreeNode) =>
    setCollapsed(new Set(collapsed.has(id) ? [...collapsed].filter((one) => one !== id) : [...collapsed, id]))
  return (
    <Tree
      label="Tables"
      className={styles.tree}
      rows={servers.flatMap((server) => visible(serverNode(server, readingOf(server))))}
      selected={idOf(selected)}
      labelOf={({ label }) => label}
      opensParents
      onToggle={toggle}
      onOpen={(node) => onSelect(node)}
      render={(node) => (
        <span
          className={styles.node}
          title={node.label}
          data-testid={node.choice.name === undefined ? undefined : 'database-table'}
        >
          <node.icon aria-hidden />
          <span className={styles.label}>{node.name}</span> <span className={styles.note}>{node.note}</span>
        </span>
      )}
    />
  )
}

const treeNode = (node: Omit<TreeNode, 'id'>): TreeNode => ({ ...node, id: idOf(node) })

const serverNode = (server: string, { contents }: Reading): TreeNode =>
  treeNode({
    server,
    choice: {},
    level: 1,
    icon: Server,
    name: server,
    label: `Server ${server}`,
    note: '',
    children: (contents?.databases ?? []).map(({ name, tables, error }) => {
      const note = error === undefined ? (tables.length === 0 ? 'empty' : '') : 'error'
      return treeNode({
        server,
        choice: { database: name },
        level: 2,
        icon: Database,
        name,
        label: `Database ${name}${note && `, ${note}`}`,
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
    name: label,
    label: isView ? `View ${label}` : `Table ${label}, ${count === null ? 'locked' : countText(count, 'row')}`,
    note: isView ? '' : count === null ? 'locked' : numberText(count),
    children: [],
  })
}
