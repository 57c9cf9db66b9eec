import { Crosshair, GitCompareArrows, Lightbulb, ListOrdered, LoaderCircle, SquareFunction } from 'lucide-react'
import { useEffect, useId, useRef, type ReactNode } from 'react'
import type { CheckResult } from '../../../contract/grade.ts'
import type { HelpStep } from '../../../contract/help.ts'
import { describePlaces, listLocated, type Place } from '../../../contract/location.ts'
import { isOwnProject, useChecks, useLessonStores } from '../../lab/index.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Button, InlineCode } from '../../design/index.ts'
import { PlaceLink } from '../../panels/parts/TextWithLinks.tsx'
import { useMainAction } from '../../workbench/use-main-action.ts'
import { showHelp } from './show-help.ts'
import type { Help } from './use-help.ts'
import { useSolutionCost } from '../use-solution-cost.ts'
import styles from './Help.module.css'

const ICONS: Record<HelpStep, ReactNode> = {
  hint: <Lightbulb aria-hidden />,
  directions: <ListOrdered aria-hidden />,
  function: <SquareFunction aria-hidden />,
  line: <Crosshair aria-hidden />,
  change: <GitCompareArrows aria-hidden />,
}

/** [U80] Asks for the next step of help. It is one button throughout, so that it keeps the focus. */
export function NextHelp({ result, help: { next } }: { result: CheckResult; help: Help }) {
  const [app, stores] = [useAppStores(), useLessonStores()]
  const note = useId()
  const cost = useSolutionCost()
  const isMain = useMainAction() === 'help'
  if (next === undefined) return null
  const counts = next === 'change' && !isOwnProject(stores)
  return (
    <>
      <Button
        size="sm"
        variant={isMain ? 'primary' : 'secondary'}
        icon={ICONS[next]}
        aria-describedby={counts ? note : undefined}
        onPress={() => showHelp(app, stores, result.id, next)}
      >
        Show the {next}
      </Button>
      {counts && (
        <p id={note} className={styles.cost}>
          Seeing the change counts as using the solution. {cost}
        </p>
      )}
    </>
  )
}

/** The help that the learner has asked for. `isBrief`: without the names of the checks. */
export function GivenHelp({ help, isBrief = false }: { help: Help; isBrief?: boolean }) {
  const { hint, search, isWaiting } = help
  const box = useRef<HTMLDivElement>(null)
  const given = `${hint} ${search} ${isWaiting}`
  const shown = useRef(given)
  useEffect(() => {
    if (given !== shown.current) box.current?.scrollIntoView({ block: 'nearest' })
    shown.current = given
  }, [given])
  return (
    <div ref={box} className={styles.help} role="status" data-testid="check-help">
      {hint !== '' && (
        <Step icon={<Lightbulb aria-hidden />}>
          <b>Hint</b> <InlineCode text={hint} />
        </Step>
      )}
      {search && <Search help={help} isBrief={isBrief} />}
    </div>
  )
}

const Step = ({ icon, children }: { icon: ReactNode; children: ReactNode }) => (
  <div className={styles.step}>
    {icon}
    <div>{children}</div>
  </div>
)

function Search({ help: { search, places, isWaiting }, isBrief }: { help: Help; isBrief: boolean }) {
  const locating = useChecks((checks) => checks.locating)
  const results = useChecks((checks) => checks.results)
  const checks = (locating?.location?.checks ?? []).map((id) => results.find((one) => one.id === id)!)
  const icon = isWaiting ? <LoaderCircle className={styles.waiting} aria-hidden /> : <Crosshair aria-hidden />
  const problem = locating?.problem === undefined ? '' : `The search stopped: ${locating.problem}`
  if (places.length === 0)
    return (
      <Step icon={icon}>
        {isWaiting
          ? 'Looking for the mistake: the lab is trying changes to a copy of your code…'
          : problem || 'The mistake was not found: no change that the lab tried makes the checks pass.'}
      </Step>
    )
  const hasNoLine = search === 'line' && !places.some(({ lines }) => lines)
  return (
    <Step icon={icon}>
      <InlineCode text={describePlaces(places, checks.length)} />{' '}
      {isWaiting ? 'Looking for the line…' : hasNoLine && (problem || 'The exact line was not found.')}{' '}
      <Links places={places} />
      {!isBrief && (
        <p className={styles.checks}>
          {checks.length === 1 ? 'The check: ' : 'The checks: '}
          <InlineCode text={checks.map(({ title, hidden }) => (hidden ? 'Hidden check' : title)).join(' · ')} />
        </p>
      )}
    </Step>
  )
}

function Links({ places }: { places: Place[] }) {
  const ranges = listLocated(places)
  return ranges.map(({ file, from }, i) => (
    <span key={`${file}:${from}`}>
      {i === 0 ? '' : ', '}
      <PlaceLink origin="editor" place={{ path: file, line: from }}>
        {ranges.length === 1 ? 'Go there' : `${file}:${from}`}
      </PlaceLink>
    </span>
  ))
}
