import { RotateCcw, Undo2 } from 'lucide-react'
import type { ClassPolicies, LessonSummary } from '../../../../contract/school-teach.ts'
import { IconButton } from '../../../design/index.ts'
import { fromField, timeText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import styles from './dates.module.css'
import { COLUMNS, type Column, type Edits } from '../../staff/date-edits.ts'
import type { ToolProps } from './Tools.tsx'

interface TermTableProps extends ToolProps {
  policies: ClassPolicies
  edits: Edits
  onEdit(edits: Edits): void
}

export function TermTable(props: TermTableProps) {
  const { canEdit } = useClass()
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">Lesson</th>
          {COLUMNS.map(({ key, title }) => (
            <th key={key} scope="col">
              {title}
            </th>
          ))}
          {canEdit && (
            <th scope="col">
              <span className="visually-hidden">Undo</span>
            </th>
          )}
        </tr>
      </thead>
      {props.parts.map(({ id, title, lessons }) => (
        <tbody key={id}>
          <tr>
            <th scope="rowgroup" colSpan={COLUMNS.length + (canEdit ? 2 : 1)} className={styles.part}>
              {title}
            </th>
          </tr>
          {lessons.map((summary) => (
            <LessonRow key={summary.lesson} summary={summary} {...props} />
          ))}
        </tbody>
      ))}
    </table>
  )
}

function readable(key: Column, text: string): string {
  if (text === '') return key === 'attempts' ? 'Any' : '–'
  return key === 'opens' || key === 'due' ? timeText(fromField(text)!) : text
}

function LessonRow({ summary, policies, edits, rowAt, onType, onEdit }: TermTableProps & { summary: LessonSummary }) {
  const { canEdit } = useClass()
  const { lesson, title } = summary
  const [row, { isOwn, revision }] = [rowAt(lesson), policies[lesson]!]
  const { [lesson]: edit, ...others } = edits
  return (
    <tr>
      <th scope="row">{title}</th>
      {edit?.typed === null ? (
        <td colSpan={COLUMNS.length} className={styles.withdrawn}>
          Goes back to the course’s rules when you save.
        </td>
      ) : (
        COLUMNS.map(({ key, title: column, input }) => (
          <td key={key} data-label={column} data-type={input.type}>
            {canEdit ? (
              <input
                {...input}
                aria-label={`${column}: ${title}`}
                data-changed={edit?.typed?.[key] !== undefined}
                data-empty={row[key] === ''}
                value={row[key]}
                onChange={({ target }) => onType({ [lesson]: { [key]: target.value } })}
              />
            ) : (
              readable(key, row[key])
            )}
          </td>
        ))
      )}
      {canEdit && (
        <td className={styles.undo}>
          {(edit || isOwn) && (
            <IconButton
              size="sm"
              label={edit ? `Undo the changes to ${title}` : `Go back to the course’s rules for ${title}`}
              onPress={() => onEdit(edit ? others : { ...others, [lesson]: { typed: null, follows: revision } })}
            >
              {edit ? <Undo2 /> : <RotateCcw />}
            </IconButton>
          )}
        </td>
      )}
    </tr>
  )
}
