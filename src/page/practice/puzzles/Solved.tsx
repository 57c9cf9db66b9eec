import { ArrowRight, Link2 } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Link } from 'wouter'
import type { Move } from '../../../contract/review.ts'
import type { ListedPuzzle } from '../../../course/review/list-puzzles.ts'
import { buildSolutionPath } from '../../../course/review/puzzle-link.ts'
import { plural } from '../../../lib/plural.ts'
import { tryCopy } from '../../shared/clipboard.ts'
import type { Puzzles } from './stores/puzzles.ts'
import { Button } from '../../design/Button.tsx'
import { InlineCode } from '../../design/InlineCode.tsx'
import { LessonLink } from '../review/LessonLink.tsx'
import { buildShareUrl } from '../../workbench/share/share-url.ts'
import styles from './Puzzle.module.css'

interface Props {
  puzzles: Puzzles
  listed: ListedPuzzle
  /** The text of the file with the bug. */
  source: string
  solution: readonly Move[]
  evidence: string
  /** False if the visitor has watched a solution. */
  isOwn: boolean
}

/** What went wrong, where, and how to go on. */
export function Solved({ puzzles: { all, isSolved }, listed, source, solution, evidence, isOwn }: Props) {
  const { puzzle, lessonId } = listed
  const box = useRef<HTMLElement>(null)
  useEffect(() => box.current?.focus(), [])
  const at = all.indexOf(listed)
  const next = [...all.slice(at + 1), ...all.slice(0, at)].find((one) => !isSolved(one.puzzle.id))
  const moves = plural(solution.length, 'move')
  return (
    <section ref={box} tabIndex={-1} className={styles.solved} aria-labelledby="solved">
      <h2 id="solved">{isOwn ? `You did it, in ${moves}` : `It can be done in ${moves}`}</h2>
      <p className={styles.evidence}>{evidence}</p>
      <p className={styles.culprit}>
        <span>
          {puzzle.code.path}, line {puzzle.code.line}
        </span>
        <code>{source.split('\n')[puzzle.code.line - 1]!.trim()}</code>
      </p>
      <p>
        <InlineCode text={puzzle.explanation} />
      </p>
      <p>
        Learn how to fix this bug in the lesson <LessonLink id={lessonId} />.
      </p>
      <div className={styles.onwards}>
        <Link href={next ? `/puzzles/${next.puzzle.id}` : '/puzzles'} className={styles.next}>
          {next ? 'Next puzzle' : 'All puzzles'} <ArrowRight aria-hidden="true" />
        </Link>
        {isOwn && <Share link={buildShareUrl(buildSolutionPath(puzzle, solution))} />}
      </div>
    </section>
  )
}

function Share({ link }: { link: string }) {
  const [note, setNote] = useState('')
  const copy = async () => {
    setNote(
      (await tryCopy(link))
        ? 'Copied. Your moves stay hidden until the recipient chooses to see them.'
        : 'The browser did not allow copying. Copy the link from this field.',
    )
  }
  return (
    <>
      <Button icon={<Link2 aria-hidden="true" />} onPress={() => void copy()}>
        Copy a link to share
      </Button>
      {note !== '' && (
        <input readOnly aria-label="Link to share" value={link} onFocus={({ target }) => target.select()} />
      )}
      <p role="status">{note}</p>
    </>
  )
}
