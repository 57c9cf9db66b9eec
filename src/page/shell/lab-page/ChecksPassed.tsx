import { checksUnderWay, summariseChecks } from '../../shared/stores/progress/check-summary.ts'
import { passedEarlier } from '../../lab/stores/passed-earlier.ts'
import { useCheckCount, useChecks, useLesson, useWorkspace } from '../../lab/index.ts'
import { useProgress } from '../../shared/hooks.tsx'
import { countPassedChecks } from '../../course/stores/passed-steps.ts'
import styles from '../../workbench/Header.module.css'

/** [U59] The result of the latest check run, or else the best so far with the steps passed since. It says if that was for other files. */
export function ChecksPassed() {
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
      : Math.min(total, countPassedChecks(lesson, best))
  if (total === 0 || lesson.sitting) return null
  const isEarlier = passed > 0 && (latest.length > 0 ? isStale : !isAsPassed && passed === best?.passed.length)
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
