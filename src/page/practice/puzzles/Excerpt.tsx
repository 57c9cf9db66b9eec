import { useMemo, useState } from 'react'
import { Button } from '../../design/Button.tsx'
import styles from './PuzzleCode.module.css'
import { tokeniseLines } from './python-tokens.ts'

/** Some lines of a Python file, or all of them on request. */
export function Excerpt({ path, first, last, ...rest }: ListingProps & { path: string; first: number; last: number }) {
  const [isWhole, setWhole] = useState(false)
  return (
    <section className={styles.file} aria-label="The code">
      <div className={styles.path}>
        <code>{path}</code>
        <Button variant="quiet" size="sm" onPress={() => setWhole(!isWhole)}>
          {isWhole ? 'Show only the relevant lines' : 'Show the whole file'}
        </Button>
      </div>
      <Listing {...rest} {...(!isWhole && { first, last })} />
    </section>
  )
}

interface ListingProps {
  source: string
  /** Numbers of lines, from 1. */
  first?: number
  last?: number
  marked?: number
}

export function Listing({ source, first = 1, last, marked }: ListingProps) {
  const lines = useMemo(() => tokeniseLines(source), [source])
  return (
    <div className={styles.listing}>
      {lines.slice(first - 1, last).map((tokens, i) => {
        const number = first + i
        const text = tokens.map((token) => token.text).join('')
        // The rest of a wrapped line stays inside its block.
        const hanging = text.length - text.trimStart().length + 2
        return (
          <div
            key={number}
            className={styles.line}
            data-blank={text === '' || undefined}
            data-marked={number === marked || undefined}
          >
            <span aria-hidden="true">{text !== '' && number}</span>
            <code style={{ paddingLeft: `${hanging}ch`, textIndent: `-${hanging}ch` }}>
              {tokens.map((token, at) => (
                <span key={at} data-kind={token.kind}>
                  {token.text}
                </span>
              ))}
              {number === marked && <b>the bug</b>}
            </code>
          </div>
        )
      })}
    </div>
  )
}
