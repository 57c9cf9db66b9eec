import { CircleCheckBig, ListChecks } from 'lucide-react'
import { UPDATED } from '../../../lib/site-update.ts'
import { useEffect, useRef } from 'react'
import { isFailure } from '../../../contract/check-outcome.ts'
import { GUARDS_EXPLAINED } from '../../../contract/guards.ts'
import {
  CHECKS_BROKEN,
  isOwnProject,
  useCheckCount,
  useChecks,
  useLesson,
  useLessonStores,
  useRun,
  useUi,
} from '../../lab/index.ts'
import { checksUnderWay, summariseChecks, type CheckSummary } from '../../shared/stores/progress/check-summary.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { countText } from '../../../views/reducers/index.ts'
import { useSchoolSlots } from '../../shared/school-slots.ts'
import { useHasInstructor } from '../../shared/use-has-instructor.ts'
import { Button, EmptyState, Kbd, Mark, Skeleton, InlineCode } from '../../design/index.ts'
import { findCurrentFailure, orderFailures } from '../help/stores/help-steps.ts'
import { NoChecksYet } from './NoChecksYet.tsx'
import { FirstFailure } from './FirstFailure.tsx'
import { groupFailuresByReason } from './group-failures.ts'
import { CheckItem, CheckItemUnderWay } from './CheckItem.tsx'
import { TextWithLinks } from '../../panels/parts/TextWithLinks.tsx'
import { withManualLinks } from '../../design/manual-links.tsx'
import { VersionButtons } from '../../workbench/versions/VersionButtons.tsx'
import styles from './ChecksPanel.module.css'
import { findStepFrontier } from '../../lab/stores/step-results.ts'

/** The results of the checks: which passed, which did not, why, and the moment that shows it. */
export function ChecksPanel() {
  const lesson = useLesson()
  const stores = useLessonStores()
  const { checks, addCheck } = stores
  const isOwn = isOwnProject(stores)
  const hasChecks = useCheckCount() > 0
  const { status, results, expected, planned, failure, stale, putBack, verdict, step } = useChecks((state) => state)
  const problems = useRun((state) => state.problems)
  const chosen = useUi((ui) => ui.chosenCheck)
  const top = useRef<HTMLElement>(null)
  const shownResults = useRef(results)
  // A new verdict puts the failures first, so it is shown from the top, unless the learner has opened a later one.
  useEffect(() => {
    if (status === 'done' && results !== shownResults.current) {
      const panel = top.current?.closest('[role=tabpanel]')
      panel?.scrollTo(0, 0)
      panel?.querySelector('li + li > details[open]')?.scrollIntoView({ block: 'nearest' })
    }
    shownResults.current = results
  }, [status, results])
  const check = (title: string) => (
    <Button
      size="sm"
      icon={<CircleCheckBig aria-hidden />}
      onPress={() => void checks.getState().run(step ?? undefined)}
    >
      {title}
    </Button>
  )
  if (addCheck !== undefined && !hasChecks && status !== 'running') return <NoChecksYet addCheck={addCheck} />
  if (status === 'blocked') {
    return (
      <EmptyState
        tone="failed"
        icon={<ListChecks />}
        title={`Fix ${problems[0]?.file ?? 'compose.yaml'} first`}
        action={check('Check again')}
      >
        {problems.length === 0 ? (
          'The lab could not be read.'
        ) : (
          <TextWithLinks
            origin="editor"
            text={problems.map((p) => `${p.file}:${p.line}: ${p.message}. ${p.help}`).join(' ')}
          />
        )}
      </EmptyState>
    )
  }
  const summaries = summariseChecks(results)
  const failing = orderFailures(lesson, summaries.filter(isFailure))
  const open = (
    failing.find(({ id }) => id === chosen) ??
    findCurrentFailure(lesson, { results, status, step }, chosen) ??
    failing[0]
  )?.id
  const frontier = status === 'done' && !step ? findStepFrontier(lesson, summaries) : null
  const later = frontier?.later ?? []
  // After an interruption, a check that has passed on one seed may still fail on another.
  const unfinished = status === 'interrupted' ? checksUnderWay(planned, results).filter(({ isDone }) => !isDone) : []
  const order = [
    ...failing.filter((s) => !later.includes(s)),
    ...summaries.filter((s) => !failing.includes(s) && !unfinished.some(({ id }) => id === s.id)),
  ]
  const list = <CheckList summaries={order} open={open} />
  if (status === 'failed' && failure) {
    return (
      <div>
        <EmptyState
          tone="failed"
          icon={<ListChecks />}
          title={failure.title}
          action={failure.title === UPDATED ? undefined : check('Check again')}
        >
          <InlineCode text={isOwn && failure.title === CHECKS_BROKEN ? ownHelp(failure.detail) : failure.help} />
        </EmptyState>
        <pre className={styles.explanation} data-wraps tabIndex={0}>
          {isOwn ? <TextWithLinks origin="check" text={failure.detail} /> : withManualLinks(failure.detail)}
        </pre>
        {order.length > 0 && list}
      </div>
    )
  }
  if (status === 'idle') {
    return (
      <EmptyState
        icon={<ListChecks />}
        title="Not checked yet"
        action={
          <>
            {check('Check')}
            <VersionButtons />
          </>
        }
      >
        Each check runs your services in a fresh lab.{' '}
        {lesson.points > 0 && `They are worth ${countText(lesson.points, 'point')}. `}
        <Kbd keys="Ctrl+Enter" />
      </EmptyState>
    )
  }
  const underWay = status === 'running' ? checksUnderWay(planned, results) : []
  const points = verdict && !isOwn ? verdict.points : null
  return (
    <div className={styles.panel}>
      <header ref={top} className={styles.head}>
        {status === 'running' ? (
          <>
            <Progress done={results.length} expected={expected} />
            <FirstFailure />
          </>
        ) : status === 'interrupted' ? (
          <p className={styles.stale}>Your edit stopped the checks. {check('Check again')}</p>
        ) : (
          <p className={styles.total} role="status" aria-live="off">
            <b>
              <Mark meaning={failing.length === 0 ? 'healthy' : 'failed'} size={10} />
              {failing.length === 0
                ? step
                  ? 'This step is done'
                  : 'All checks pass'
                : step
                  ? 'This step is not done yet'
                  : `${summaries.length - failing.length} of ${countText(summaries.length, 'check')} pass`}
            </b>
            {points !== null && (
              <span>
                {points} of {countText(verdict!.pointsMax, 'point')}
              </span>
            )}
          </p>
        )}
        {step && (
          <p className={styles.step}>
            These are only the checks of “{lesson.steps?.find(({ id }) => id === step.id)?.title}”. Points are given
            when you check the whole lesson.
          </p>
        )}
        {frontier && (
          <p className={styles.step}>
            {frontier.done} of {frontier.of} steps done. The next is “{frontier.next.title}”.
          </p>
        )}
        {status === 'done' && stale && (
          <p className={styles.stale}>You have edited your files since these checks ran. {check('Check again')}</p>
        )}
        {putBack.length > 0 && (
          <p className={styles.stale}>
            The checks used the lesson’s own version of {putBack.join(', ')}, because this lesson does not ask you to
            change {putBack.length === 1 ? 'it' : 'them'}.
          </p>
        )}
      </header>
      {order.length === 0 && underWay.length === 0 && status === 'running' && (
        <Skeleton lines={4} label="The checks are starting" />
      )}
      {underWay.length > 0 ? (
        <ul className={styles.underWay}>
          {underWay.map((check) => (
            <CheckItemUnderWay key={check.id} check={check} />
          ))}
        </ul>
      ) : (
        list
      )}
      {later.length > 0 && (
        <details className={styles.later} open={later.some(({ id }) => id === open)}>
          <summary>{countText(later.length, 'check')} for later</summary>
          <CheckList summaries={later} open={open} />
        </details>
      )}
      {verdict && !isOwn && <Footnote hasGuards={results.some(({ guard }) => guard)} />}
      {status === 'done' && !isOwn && (
        <div className={styles.head}>
          <VersionButtons />
        </div>
      )}
      {!isOwn && !step && stores.shared === null && <InSchool />}
    </div>
  )
}

/** `open`: the id of the failure that is shown in full. */
function CheckList({ summaries, open }: { summaries: readonly CheckSummary[]; open: string | undefined }) {
  return (
    <ul className={styles.list}>
      {groupFailuresByReason(summaries).map((same) => (
        <CheckItem key={same[0]!.id} summaries={same} isOpen={same.some(({ id }) => id === open)} />
      ))}
    </ul>
  )
}

/** What to do if pytest cannot run the checks that the learner has written. */
const ownHelp = (detail: string): string =>
  detail.includes('ModuleNotFoundError')
    ? 'Checks run outside your services, so they cannot import their code. Call a service with `lab.get(url)` instead.'
    : 'Correct the mistake that pytest reports below.'

function Footnote({ hasGuards }: { hasGuards: boolean }) {
  const isGraded = useHasInstructor()
  const how = useAppStores().school ? 'choose “Hand in”' : 'your instructor runs the same checks on your files'
  if (!hasGuards && !isGraded) return null
  return (
    <p className={styles.advisory}>
      {hasGuards && GUARDS_EXPLAINED}
      {hasGuards && isGraded && <br />}
      {isGraded && `These results are for you. For a grade, ${how}.`}
    </p>
  )
}

function InSchool() {
  const { aboutCheck } = useSchoolSlots()
  return aboutCheck && <p className={styles.advisory}>{aboutCheck}</p>
}

function Progress({ done, expected }: { done: number; expected: number | null }) {
  return (
    <div className={styles.progress} role="status" aria-live="off">
      <span>{expected === null ? 'Starting the checks' : `Checking: ${done} of ${expected} runs done`}</span>
      <progress {...(expected === null ? {} : { value: done, max: expected })} aria-label="Checks" />
    </div>
  )
}
