import { Box, Database, Eye, Server, Table2, type LucideIcon } from 'lucide-react'
import { useState } from 'react'
import type { DatabaseContents, Table, TableChoice } from '../../../contract/table-inspection.ts'
import { countText, numberText } from '../../../views/reducers/index.ts'
import { Tree, type TreeRow } from '../../design/Tree.tsx'
import { tableKey, tableLabel, type Reading, type Source } from './readings.ts'
import styles from './TableTree.module.css'

/** A source, one of its databases, or a table. */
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

/** The lab's sources, their databases and their tables. It is fully expanded until the learner collapses a part. */
export function TableTree({
  sources,
  readingOf,
  selected,
  onSelect,
}: {
  sources: readonly Source[]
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
      rows={sources.flatMap((source) => visible(sourceNode(source, readingOf(source.name))))}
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

const withNote = (label: string, note: string): string => (note === '' ? label : `${label}, ${note}`)

function sourceNode(source: Source, { contents }: Reading): TreeNode {
  const { name, system } = source
  const note = system === 'sqlite' && contents?.databases.length === 0 ? 'no file' : ''
  return treeNode({
    server: name,
    choice: {},
    level: 1,
    icon: system === 'sqlite' ? Box : Server,
    name,
    label: withNote(system === 'sqlite' ? `SQLite of ${name}` : `Server ${name}`, note),
    note,
    children: (contents?.databases ?? []).map((database) => databaseNode(source, database)),
  })
}

function databaseNode(source: Source, { name, tables, error }: DatabaseContents['databases'][number]): TreeNode {
  const note = error === undefined ? (tables.length === 0 ? 'empty' : '') : 'error'
  return treeNode({
    server: source.name,
    choice: { database: name },
    level: 2,
    icon: Database,
    // A whole path would lose its end, which tells the most.
    name: source.system === 'sqlite' ? name.slice(name.lastIndexOf('/') + 1) : name,
    label: withNote(`Database ${name}`, note),
    note,
    children: tables.map((table) => tableNode(source, table)),
  })
}

function tableNode(source: Source, table: Table): TreeNode {
  const { database, schema, name, isView, count } = table
  const label = tableLabel(table)
  const uncounted = source.system === 'sqlite' ? 'not counted' : 'locked'
  return treeNode({
    server: source.name,
    choice: { database, schema, name },
    level: 3,
    icon: isView ? Eye : Table2,
    name: label,
    label: isView ? `View ${label}` : `Table ${label}, ${count === null ? uncounted : countText(count, 'row')}`,
    note: isView ? '' : count === null ? uncounted : numberText(count),
    children: [],
  })
}
