import { useEffect, useRef, useState, type KeyboardEvent } from 'react'
import { flushSync } from 'react-dom'
import { CaseSensitive, Regex } from 'lucide-react'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { plural } from '../../../lib/plural.ts'
import { useLessonStores, useUi } from '../../lab/index.ts'
import { takeTyping } from '../../shared/early-input.ts'
import { classes, IconButton } from '../../design/index.ts'
import { editorActions } from '../../editor/actions.ts'
import { MAX_MATCHED_LINES, type FileMatches, type FoundLine, type Query, type SearchResult } from './find-in-files.ts'
import { Tree, type TreeRow } from '../../design/Tree.tsx'
import { useSearch } from './use-search.ts'
import styles from './files.module.css'

/** Searches the text of all files as the learner types. */
export function FileSearch() {
  const { ui } = useLessonStores()
  const [query, setQuery] = useState<Query>({ text: '', matchesCase: false, isPattern: false })
  const change = (part: Partial<Query>) => setQuery((last) => ({ ...last, ...part }))
  const result = useSearch(query)
  const isFailed = result !== null && 'error' in result
  const view = useRef<HTMLDivElement>(null)
  const field = useRef<HTMLInputElement>(null)
  const asked = useUi((state) => state.asked)
  useEffect(() => {
    // The pane may only now be getting its place in the layout.
    const frame = requestAnimationFrame(() => {
      const typed = takeTyping('search')
      if (typed === null) return
      const text = typed || editorActions.selection?.()
      if (text) flushSync(() => setQuery((last) => ({ ...last, text })))
      field.current?.focus()
      // Whoever has begun to type must be able to continue.
      if (typed === '') field.current?.select()
    })
    return () => cancelAnimationFrame(frame)
  }, [asked])

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') {
      ui.getState().closeSidebar()
      requestAnimationFrame(() => editorActions.focus?.())
    } else if (event.target === field.current && (event.key === 'ArrowDown' || event.key === 'Enter')) {
      event.preventDefault()
      view.current?.querySelector<HTMLElement>('[aria-level="2"], [role=treeitem]:only-child')?.focus()
    }
  }
  return (
    <div ref={view} role="search" aria-label="All files" className={styles.view} onKeyDown={onKeyDown}>
      <div className={styles.query}>
        <input
          ref={field}
          aria-label="Search in all files"
          aria-invalid={isFailed}
          placeholder="Search in all files"
          spellCheck="false"
          autoCapitalize="off"
          autoComplete="off"
          value={query.text}
          onChange={({ target }) => change({ text: target.value })}
        />
        <IconButton
          label="Match case"
          size="sm"
          aria-pressed={query.matchesCase}
          onPress={() => change({ matchesCase: !query.matchesCase })}
        >
          <CaseSensitive />
        </IconButton>
        <IconButton
          label="Use a regular expression"
          size="sm"
          aria-pressed={query.isPattern}
          onPress={() => change({ isPattern: !query.isPattern })}
        >
          <Regex />
        </IconButton>
      </div>
      <p role="status" className={classes(styles.summary, isFailed && styles.failed)}>
        {result !== null && summaryOf(result)}
      </p>
      {result !== null && 'files' in result && result.files.length > 0 && <Results files={result.files} />}
    </div>
  )
}

function summaryOf(result: SearchResult): string {
  if ('error' in result) return result.error
  const { files, isCut } = result
  if (isCut) return `Only the first ${MAX_MATCHED_LINES} lines are shown. Narrow the search to see the rest.`
  if (files.length === 0) return 'No results'
  return `${plural(files.flatMap(({ lines }) => lines).length, 'line')} in ${plural(files.length, 'file')}`
}

type ResultRow = TreeRow & { path: string } & ({ count: number } | FoundLine)

function Results({ files }: Pick<FileMatches, 'files'>) {
  const revealCode = useUi((ui) => ui.revealCode)
  const [collapsed, setCollapsed] = useState<readonly string[]>([])
  const [selected, setSelected] = useState('')
  const rows = files.flatMap(({ path, lines }): ResultRow[] => {
    const isExpanded = !collapsed.includes(path)
    const below = lines.map((found) => ({ id: `${path}:${found.line}`, name: '', level: 2, path, ...found }))
    return [{ id: path, name: path, level: 1, isExpanded, path, count: lines.length }, ...(isExpanded ? below : [])]
  })
  return (
    <Tree
      label="Search results"
      rows={rows}
      selected={selected}
      labelOf={(row) =>
        'count' in row ? `${row.path}, ${plural(row.count, 'line')}` : `Line ${row.line}: ${row.pieces.join('')}`
      }
      render={(row) =>
        'count' in row ? (
          <>
            <span className={styles.name} title={row.path}>
              {row.path}
            </span>
            <span className={styles.count} data-number={row.count} />
          </>
        ) : (
          <MatchingLine {...row} />
        )
      }
      onToggle={({ id, isExpanded }) =>
        setCollapsed(isExpanded ? [...collapsed, id] : collapsed.filter((other) => other !== id))
      }
      onOpen={(row) => {
        setSelected(row.id)
        if ('line' in row) revealCode(row.path, row.line, row.range)
      }}
    />
  )
}

function MatchingLine({ line, pieces }: FoundLine) {
  const shown = pieces.map(escapeBidi)
  return (
    <>
      <span className={styles.number} data-number={line} />
      <span className={classes(styles.name, styles.line)} title={shown.join('')}>
        {shown.map((piece, i) => (i % 2 === 1 ? <mark key={i}>{piece}</mark> : piece))}
      </span>
    </>
  )
}
