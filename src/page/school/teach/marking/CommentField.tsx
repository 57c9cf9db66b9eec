import { X } from 'lucide-react'
import { classes, IconButton } from '../../../design/index.ts'
import common from '../../staff/teach.module.css'
import styles from './marking.module.css'

const SUGGESTIONS = 3

interface Props {
  line: number
  text: string
  remarks: string[]
  /** Its line is the last that the marker chose. Only this comment has suggestions. */
  isCurrent: boolean
  isReadOnly: boolean
  /** Null removes the comment. */
  onChange(text: string | null): void
  onDone(): void
}

/** The most frequent remarks that contain every word typed so far. */
function suggest(remarks: string[], text: string): string[] {
  if (remarks.includes(text)) return []
  const words = text.toLowerCase().split(/\s+/)
  return remarks.filter((remark) => words.every((word) => remark.toLowerCase().includes(word))).slice(0, SUGGESTIONS)
}

/** [SC117] A comment on one line of code. */
export function CommentField({ line, text, remarks, isCurrent, isReadOnly, onChange, onDone }: Props) {
  const suggestions = isCurrent ? suggest(remarks, text) : []
  const finish = (words: string | null) => {
    onChange(words)
    onDone()
  }
  return (
    <div className={styles.comment}>
      <label className={classes(common.control, styles.words)}>
        Comment on line {line}
        <textarea
          rows={1}
          autoFocus={isCurrent}
          readOnly={isReadOnly}
          data-ends-on-enter=""
          value={text}
          onChange={({ target }) => onChange(target.value)}
        />
      </label>
      {suggestions.length > 0 && (
        <div className={styles.suggestions} role="group" aria-label="Remarks to reuse">
          {suggestions.map((remark) => (
            <button key={remark} type="button" className={common.link} onClick={() => finish(remark)}>
              {remark}
            </button>
          ))}
        </div>
      )}
      {!isReadOnly && (
        <IconButton label={`Remove the comment on line ${line}`} onPress={() => finish(null)}>
          <X />
        </IconButton>
      )}
    </div>
  )
}
