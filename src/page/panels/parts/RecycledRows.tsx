import { memo, useEffect, useState, type ReactElement, type ReactNode } from 'react'
import styles from './VirtualList.module.css'

/** How long a list must not have moved, in ms, until its elements get into the order of their rows. */
const REST = 250

interface RecycledRowsProps {
  /** The rows to render: from `begin`, without `end`. */
  begin: number
  end: number
  /** The number of elements that rows share. While it stays the same, scrolling creates and moves none. */
  elements: number
  /** The height of each row, in px. */
  height: number
  /** Must be the same function as long as it renders the same rows. */
  row(index: number): ReactNode
}

/**
 * Rows of one height that reuse their elements. The row that comes into view gets the element of one that has left it,
 * at another place of the list. So a step of scrolling changes only the new rows. Screen readers read the elements in
 * their order in the page, which follows the order of the rows again once the list rests.
 */
export function RecycledRows({ begin, end, elements, height, row }: RecycledRowsProps): ReactElement[] {
  const [first, setFirst] = useState(begin % elements)
  useEffect(() => {
    if (first === begin % elements) return
    const timer = setTimeout(() => setFirst(begin % elements), REST)
    return () => clearTimeout(timer)
  }, [first, begin, elements])
  return rowsInTurn({ begin, end, elements, first }).map((index) => (
    <RecycledRow key={index % elements} index={index} height={height} row={row} />
  ))
}

const RecycledRow = memo(function RecycledRow({
  index,
  height,
  row,
}: Pick<RecycledRowsProps, 'height' | 'row'> & { index: number }) {
  return (
    <div className={styles.row} style={{ top: index * height, height }} role="presentation">
      {row(index)}
    </div>
  )
})

/**
 * The rows from `begin` to `end` in the order of their elements in the page, of which `first` is the first. Row n has
 * the element n % elements.
 */
export function rowsInTurn({
  begin,
  end,
  elements,
  first,
}: {
  begin: number
  end: number
  elements: number
  first: number
}): number[] {
  const rows: number[] = []
  for (let turn = 0; turn < elements; turn++) {
    const index = begin + ((((first + turn - begin) % elements) + elements) % elements)
    if (index < end) rows.push(index)
  }
  return rows
}
