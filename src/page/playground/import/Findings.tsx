import { findingTitle, formatDifferenceAdvice, formatFindingLocation } from '../../../contract/doctor.ts'
import type { Finding, Platform } from '../../../contract/doctor.ts'
import { formatThousands } from '../../../contract/limits.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { InlineCode } from '../../design/index.ts'
import styles from './Import.module.css'

const MAX_LISTED_FINDINGS = 100

interface Props {
  findings: readonly Finding[]
  platform: Platform
}

/** What `faultline doctor` finds without running the project. */
export function Findings({ findings, platform }: Props) {
  const [blockers, differences] = (['blocker', 'difference'] as const).map((wanted) =>
    findings.filter(({ kind }) => kind === wanted),
  )
  return (
    <>
      <Group findings={blockers!} platform={platform} isOpen />
      <Group findings={differences!} platform={platform} isOpen={blockers!.length === 0} />
    </>
  )
}

function Group({ findings, platform, isOpen }: Props & { isOpen: boolean }) {
  const kind = findings[0]?.kind
  if (kind === undefined) return null
  return (
    <details open={isOpen} className={`${styles.paths} ${styles.findings}`} data-kind={kind}>
      <summary>
        {findingTitle(kind, platform)} ({formatThousands(findings.length)})
      </summary>
      {kind === 'difference' && <p>{formatDifferenceAdvice(platform)}</p>}
      <ul>
        {findings.slice(0, MAX_LISTED_FINDINGS).map((finding, i) => (
          <li key={i}>
            {finding.file !== undefined && <code>{escapeBidi(formatFindingLocation(finding))}</code>}
            <p className={styles.finding}>
              <InlineCode text={finding.message} />
            </p>
            {finding.wayOut !== '' && (
              <p className={styles.wayOut}>
                <InlineCode text={finding.wayOut} />
              </p>
            )}
          </li>
        ))}
        {findings.length > MAX_LISTED_FINDINGS && (
          <li>and {formatThousands(findings.length - MAX_LISTED_FINDINGS)} more</li>
        )}
      </ul>
    </details>
  )
}
