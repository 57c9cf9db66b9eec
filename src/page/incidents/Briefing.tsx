import { Siren } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import { INCIDENT_COSTS, INCIDENT_POINTS } from '../../contract/incident.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { findNextDestination } from '../course/next-lesson.ts'
import { usePathName } from '../course/use-path-name.ts'
import { Button } from '../design/Button.tsx'
import { InlineCode } from '../design/InlineCode.tsx'
import { LessonLink } from '../practice/review/LessonLink.tsx'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { Message } from '../shared/Message.tsx'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import styles from './Briefing.module.css'
import type { IncidentApp } from './stores/incidents.ts'
import type { Project } from './stores/projects.ts'
import type { OpenIncident } from './stores/schemas.ts'
import { useProject } from './use-projects.ts'

interface Props {
  id: string
  onBegun(incident: OpenIncident): void
}

/** [IP4] The rules. The incident is prepared while the learner reads them. */
export function Briefing({ id, onBegun }: Props) {
  const { data: project, problem, reload } = useProject(id)
  if (project) return <Rules id={id} project={project} onBegun={onBegun} />
  if (problem !== '')
    return (
      <Message title="The project could not be loaded" icon={<Siren />} onRetry={reload}>
        <p>{problem}</p>
      </Message>
    )
  if (project === undefined) return <LessonSkeleton title="On call" />
  return <NoProject id={id} />
}

export const NoProject = ({ id }: { id: string }) => (
  <Message title="Pass the milestone first" icon={<Siren />}>
    <p>
      An incident happens in the files that passed the checks, and this browser has no such files. Open{' '}
      <LessonLink id={id} />, and check your work.
    </p>
  </Message>
)

/** `begin` is there once the incident is ready. */
type Preparation = { begin?(): OpenIncident; problem?: string }

function usePreparation(project: Project): Preparation & { again(): void } {
  const { incidents } = useAppStores<IncidentApp>()
  const [state, setState] = useState<Preparation>({})
  const [attempt, setAttempt] = useState(0)
  useEffect(() => {
    const leaving = new AbortController()
    const prepare = async () => {
      const loaded = await incidents!()
      leaving.signal.throwIfAborted()
      leaving.signal.addEventListener('abort', loaded.release)
      const prepared = await loaded.prepare(project, leaving.signal)
      const begin = () => {
        const open = loaded.begin(project, prepared)
        // The incident's lab starts sooner in the sandbox that has prepared it.
        leaving.signal.removeEventListener('abort', loaded.release)
        return open
      }
      setState({ begin })
    }
    prepare().catch((error: unknown) => leaving.signal.aborted || setState({ problem: getErrorMessage(error) }))
    return () => leaving.abort()
  }, [incidents, project, attempt])
  const again = () => {
    setState({})
    setAttempt(attempt + 1)
  }
  return { ...state, again }
}

function Rules({ id, project, onBegun }: Props & { project: Project }) {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const next = findNextDestination(cards, id, byLesson, usePathName())
  const { begin, problem, again } = usePreparation(project)
  const [isWaiting, setWaiting] = useState(false)
  const [refusal, setRefusal] = useState<string>()
  useEffect(() => {
    if (!isWaiting || !begin) return
    try {
      onBegun(begin())
    } catch (error) {
      setRefusal(getErrorMessage(error))
      setWaiting(false)
    }
  }, [isWaiting, begin, onBegun])
  const failure = problem ?? refusal
  const { stop, cause, repair, test } = INCIDENT_POINTS
  return (
    <Message
      title={`On call for ${project.isModel ? 'the model solution' : 'your own system'}`}
      icon={<Siren />}
      {...(problem !== undefined && { onRetry: again })}
      action={
        problem === undefined && (
          <Button variant="primary" isDisabled={isWaiting} onPress={() => setWaiting(true)}>
            {isWaiting ? 'Preparing…' : 'Take the call'}
          </Button>
        )
      }
      other={<Link href={next.path}>Not now: continue the course</Link>}
    >
      <p>
        The team has released a few small changes to a copy of {project.isModel ? 'the model solution of ' : 'your '}
        <LessonLink id={id} />. All went well at first, but now something is hurting customers.
      </p>
      <ol className={styles.tasks}>
        <Task points={stop}>Stop the harm, with a rollback or a repair.</Task>
        <Task points={cause}>Find the change that caused it.</Task>
        <Task points={repair}>Repair that change, and keep the others.</Task>
        <Task points={test}>Add a test that would have caught it.</Task>
      </ol>
      <p>
        A hint costs {INCIDENT_COSTS.hint} points, and a repair that undoes a harmless change costs{' '}
        {INCIDENT_COSTS.guess}. There is no time limit, and your own files stay as they are.
      </p>
      {project.usesSolution && (
        <p className={styles.warning}>
          You will see this milestone’s solution. If you pass the milestone later, your record and certificate will say
          that you used the solution.
        </p>
      )}
      {cards.some(({ daily }) => daily) && (
        <p className={styles.soft}>
          For ten minutes against the clock, take <Link href="/today/drill">today’s drill</Link> instead.
        </p>
      )}
      <p role="status" className={failure === undefined ? styles.soft : styles.problem}>
        {failure !== undefined ? (
          <InlineCode text={failure} />
        ) : begin ? (
          'The incident is ready.'
        ) : (
          'The lab is hiding a mistake, and proving that it hurts. That can take a minute.'
        )}
      </p>
    </Message>
  )
}

const Task = ({ points, children }: { points: number; children: string }) => (
  <li>
    {children} <small>{points} points</small>
  </li>
)

/** [IP3] A learner has one incident at a time. */
export function OtherIncident({ lessonId, onAbandon }: { lessonId: string; onAbandon(): Promise<void> }) {
  const { title } = useAppStores().cards.find(({ id }) => id === lessonId) ?? {}
  return (
    <Message
      title="You are already on call"
      icon={<Siren />}
      action={<Button onPress={() => void onAbandon()}>Discard that incident</Button>}
      {...(title && { other: <Link href={`/incident/${lessonId}`}>Continue that incident</Link> })}
    >
      <p>An incident in {title ? `“${title}”` : 'another project'} is still open. Close it before you take another.</p>
    </Message>
  )
}
