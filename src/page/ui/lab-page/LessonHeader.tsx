import { Command as CommandIcon, FlaskConical, Keyboard } from 'lucide-react'
import { lazy, Suspense } from 'react'
import {
  checksUnderWay,
  passedEarlier,
  summariseChecks,
  useAppStores,
  useCheckCount,
  useChecks,
  useLesson,
  useLessonStores,
  useProgress,
  useWorkspace,
} from '../../stores/index.ts'
import { Brand } from '../brand/Brand.tsx'
import { useCommand } from '../workbench/commands/use-command.ts'
import { IconButton } from '../design/index.ts'
import { PlaceButton } from '../places/PlaceButton.tsx'
import { DeployButton } from '../sitting/lazy-sitting.ts'
import { ThemeButton } from '../common/ThemeButton.tsx'
import { useSchoolSlots } from '../common/school-slots.ts'
import { useIsPhone, useMediaQuery } from '../common/use-media-query.ts'
import { LayoutSwitch } from '../workbench/LayoutSwitch.tsx'
import { LessonSteps } from '../lesson/LessonSteps.tsx'
import { LessonTitle } from '../lesson/LessonTitle.tsx'
import { Outline } from '../lesson/Outline.tsx'
import { RunControls } from '../workbench/RunControls.tsx'
import styles from '../workbench/Header.module.css'

const ProjectHeader = lazy(() => import('../playground/ProjectHeader.tsx'))

export function LessonHeader() {
  const lesson = useLesson()
  const { sitting, playground, shared } = useLessonStores()
  const { school, platform } = useAppStores()
  const { handIn } = useSchoolSlots()
  const day = sitting?.getState().record.day
  const isPhone = useIsPhone()
  // [SC79] In a learning platform's frame, the title needs the room of what the palette also offers.
  const isTight = (useMediaQuery('(max-width: 1100px)') && Boolean(school ?? platform)) || isPhone
  const command = useCommand()
  return (
    <header className={styles.header} data-crowded={school ? '' : undefined}>
      <Brand compact={isTight} />
      {playground !== undefined ? (
        <Suspense fallback={<div className={styles.crumbs} />}>
          <ProjectHeader project={playground} />
        </Suspense>
      ) : (
        <LessonTitle
          lesson={
            day === undefined
              ? lesson
              : { id: '', title: day, part: { id: '', title: 'The incident of the day', order: 0 } }
          }
        >
          {sitting === undefined && <Outline />}
        </LessonTitle>
      )}
      {playground === undefined && <ChecksPassed />}
      {!isPhone && (
        <>
          <LayoutSwitch />
          <div className={styles.run}>
            {sitting === undefined ? (
              <>
                <RunControls />
                <PlaceButton />
              </>
            ) : (
              <Suspense>
                <DeployButton />
              </Suspense>
            )}
          </div>
        </>
      )}
      {handIn}
      <div className={styles.tools}>
        {!isPhone && sitting === undefined && <LessonSteps />}
        {!isTight && sitting === undefined && playground === undefined && shared === null && (
          <IconButton label="Open a copy in the playground" onPress={() => command('copy-to-playground')}>
            <FlaskConical />
          </IconButton>
        )}
        <ThemeButton keys="Alt+T" />
        {!isTight && (
          <IconButton label="Keyboard shortcuts" keys="?" onPress={() => command('keys')}>
            <Keyboard />
          </IconButton>
        )}
        <IconButton label="Command palette" keys="Ctrl+K" onPress={() => command('palette')}>
          <CommandIcon />
        </IconButton>
      </div>
    </header>
  )
}

/** [U59] The result of the latest check run, or else the best so far. It says if that was for other files. */
function ChecksPassed() {
  const lesson = useLesson()
  const results = useChecks((checks) => checks.results)
  const best = useProgress((progress) => progress.byLesson[lesson.id])
  const planned = useChecks((checks) => (checks.status === 'done' ? null : checks.planned))
  const isStale = useChecks((checks) => checks.stale)
  const isAsPassed = useWorkspace((workspace) => passedEarlier(best, workspace))
  const latest = useChecks((checks) => checks.step) ? [] : summariseChecks(results)
  const total = Math.max(useCheckCount(), latest.length, best?.total ?? 0)
  // A check has not passed until it has run on all its seeds.
  const unfinished = checksUnderWay(planned ?? [], results).flatMap(({ id, isDone }) => (isDone ? [] : id))
  const passed =
    latest.length > 0
      ? latest.filter(({ id, outcome }) => outcome === 'passed' && !unfinished.includes(id)).length
      : (best?.passed.length ?? 0)
  if (total === 0 || lesson.sitting) return null
  const isEarlier = passed > 0 && (latest.length > 0 ? isStale : !isAsPassed)
  return (
    <p className={styles.passed} data-earlier={isEarlier || undefined}>
      <span className={styles.dots} aria-hidden="true">
        {total <= 12 &&
          Array.from({ length: total }, (_, i) => <i key={i} className={i < passed ? styles.on : styles.off} />)}
      </span>
      <span>
        {passed} of {total}
        <span className={styles.word}> checks</span>
      </span>
      {isEarlier && (
        <span className={styles.earlier}>
          {latest.length > 0 || best?.work ? (
            <>
              earlier<span className={styles.word}> version</span>
            </>
          ) : (
            'at best'
          )}
        </span>
      )}
    </p>
  )
}
