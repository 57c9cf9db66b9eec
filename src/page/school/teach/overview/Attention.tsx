import { CircleCheck } from 'lucide-react'
import { useId } from 'react'
import type { Attention, Person } from '../../../../contract/school-teach.ts'
import { Badge, Button, EmptyState, InlineCode, Mark, type Meaning } from '../../../design/index.ts'
import { useSchool } from '../../use-school.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import { Card } from '../../staff/controls.tsx'
import { MoveButton, useOtherSections } from '../people/MoveDialog.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { FIRST_VIEW, type View } from '../../staff/view.ts'
import styles from './overview.module.css'
import { ShortList } from './ShortList.tsx'

/** Opens a lesson's dialog, or that of a learner in it. */
export type Open = (lesson: string, learner?: Person) => void

const ITEMS = 5
const NAMES = 3

const MEANINGS: Partial<Record<Attention['kind'], Meaning>> = {
  'faulty-checks': 'failed',
  doubt: 'failed',
  scores: 'failed',
  'unearned-badges': 'failed',
  certificate: 'healthy',
}

/** What to do, where no button can do it all. */
const ADVICE: Partial<Record<Attention['kind'], string>> = {
  'faulty-checks': 'Fix the check, restart the school, then regrade the lesson.',
  'no-deadline': 'Give these lessons a deadline, or set unassigned ones to Practice under Scheme.',
  overtaken: 'Remove the override, or keep it by saving the decision again with a comment.',
  'work-elsewhere': 'An instructor of both classes can move the work here. If the other class is over, archive it.',
  'grading-yaml': 'Correct the name in grading.yaml, or set the exception under Grades.',
}

/** [SC23] Each item comes with the way to resolve it. */
export function NeedsAttention({ onOpen }: { onOpen: Open }) {
  const { attention } = useClass().overview
  return (
    <Card title="Needs attention" aside={attention.length > 0 && <Badge>{attention.length}</Badge>}>
      {attention.length === 0 ? (
        <EmptyState icon={<CircleCheck />} title="Nothing needs your attention" />
      ) : (
        <ShortList first={ITEMS}>
          {attention.map((item, i) => (
            <Item
              key={`${item.kind} ${item.lesson} ${item.advice} ${item.kind === 'grading-yaml' && i} ${item.otherClass && item.otherClass.id + item.learners![0]!.id}`}
              item={item}
              onOpen={onOpen}
            />
          ))}
        </ShortList>
      )}
    </Card>
  )
}

function Item({ item, onOpen }: { item: Attention; onOpen: Open }) {
  const { kind, text, lesson, learners = [], advice = ADVICE[kind] } = item
  const id = useId()
  const action = useActionFor(item, onOpen)
  return (
    <li>
      <div className={styles.item}>
        <Mark meaning={MEANINGS[kind] ?? 'degraded'} size={10} />
        <div>
          <p id={id}>
            <InlineCode text={text} />
          </p>
          {advice && <p className={common.soft}>{advice}</p>}
          {lesson !== undefined && learners.length > 0 && (
            <p className={styles.names}>
              {learners.slice(0, NAMES).map((learner) => (
                <button key={learner.id} type="button" className={common.link} onClick={() => onOpen(lesson, learner)}>
                  {learner.name}
                </button>
              ))}
              {learners.length > NAMES && 'and others'}
            </p>
          )}
        </div>
      </div>
      {kind === 'work-elsewhere' ? (
        <MoveHere item={item} />
      ) : action === null ? (
        <ReleaseCertificate />
      ) : (
        <Button size="sm" aria-describedby={id} onPress={action[1]}>
          {action[0]}
        </Button>
      )}
    </li>
  )
}

/** Null for the actions that need no other page. */
function useActionFor(
  { kind, lesson = '', learners }: Attention,
  onOpen: Open,
): [label: string, run: () => void] | null {
  const { show, canEdit } = useClass()
  const grades = (filters: Partial<View['grades']>) => () =>
    show('grades', { grades: { ...FIRST_VIEW.grades, ...filters } })
  switch (kind) {
    case 'faulty-checks':
    case 'doubt':
      return ['Open the lesson', () => onOpen(lesson)]
    case 'regrade':
      return [canEdit ? 'Regrade…' : 'Open the lesson', () => onOpen(lesson)]
    case 'corrections':
    case 'course-changed':
      return ['See what changed', () => show('history', { history: FIRST_VIEW.history })]
    case 'waiting':
    case 'grading-yaml':
      return ['Open the grades', grades({})]
    case 'not-handed-in':
      return ['See who', grades({ passedOnly: lesson })]
    case 'question':
      return ['Answer…', () => onOpen(lesson, learners![0])]
    case 'overtaken':
      return ['Open the grade', () => onOpen(lesson, learners![0])]
    case 'unmarked':
      return ['Mark it', () => show('marking', { marking: { lesson, learner: '' } })]
    case 'held':
      return [canEdit ? 'Release them…' : 'Open the scheme', () => show('scheme')]
    case 'no-deadline':
      return ['Open the scheme', () => show('scheme')]
    case 'copied-rules':
      return ['Check the dates', () => show('dates')]
    case 'unearned-badges':
      return ['See which', () => show('certificates')]
    case 'scores':
      return ['See why', () => show('platform')]
    case 'not-on-roster':
      return [canEdit ? 'Give them a place' : 'See who', () => show('people', { people: kind })]
    case 'not-joined':
    case 'deleted':
      return ['See who', () => show('people', { people: kind })]
    case 'work-elsewhere':
      return null
    case 'certificate':
      return canEdit ? null : ['Open the settings', () => show('settings')]
  }
}

/** [SC124] */
function MoveHere({ item: { learners, otherClass } }: { item: Attention }) {
  const own = useClass()
  const from = useOtherSections(own.id).find(({ id }) => id === otherClass!.id)
  if (!own.canEdit || from === undefined) return null
  const learner = learners![0]!
  return (
    <MoveButton
      opener="Move it here…"
      label={`Move it here: the work of ${learner.name}`}
      learner={learner}
      from={from}
      choices={[own]}
      onMoved={own.reload}
    />
  )
}

/** [SC27] */
function ReleaseCertificate() {
  const school = useSchool()
  const { path, reload } = useClass()
  const request = ['PUT', path, { holdsCertificate: false }] as const
  const release = () => school.request(...request).then(reload)
  return (
    <Confirm
      opener="Release it…"
      title="Release the course’s certificate?"
      button="Release it"
      preview={() => request}
      onConfirm={release}
    >
      Anyone who has passed all the current lessons can then get a certificate for the whole course. It stays valid if
      you add lessons later.
    </Confirm>
  )
}
