import { Fragment, type ReactNode } from 'react'
import { dedentFindingCode } from '../../../contract/failure-text.ts'
import type { Finding } from '../../../contract/grade.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { PlaceLink, TextWithLinks } from '../../panels/parts/TextWithLinks.tsx'
import styles from './Findings.module.css'

interface Props {
  findings: readonly Finding[]
  /** They are what has to be corrected. */
  isMistake?: boolean
  /** Stand between the first sentence and its code and variables, which can be long. */
  children?: ReactNode
}

/** [U47] What the lab knows about a failure. */
export function Findings({ findings, isMistake = false, children }: Props) {
  return findings.map((finding, i) => (
    <div key={i} className={styles.finding} data-mistake={isMistake || undefined} data-testid="check-finding">
      <p>
        <TextWithLinks origin="check" text={escapeBidi(finding.text)} />
      </p>
      {i === 0 && children}
      {finding.code.length > 0 && <Code finding={finding} />}
      {finding.variables.length > 0 && (
        <ul className={styles.variables} aria-label="Variables">
          {finding.variables.map(([name, value]) => (
            <li key={name}>
              <b>{name}</b> = {escapeBidi(value)}
            </li>
          ))}
        </ul>
      )}
    </div>
  ))
}

/** A line's file is named unless the sentence or the line above has done so. */
function Code({ finding }: { finding: Finding }) {
  const lines = dedentFindingCode(finding)
  const isNamed = lines.every(({ file }) => file === lines[0]!.file && finding.text.includes(`${file}:`))
  return (
    <div className={styles.code}>
      {lines.map(({ file, line, text }, i) => (
        <Fragment key={`${file}:${line}`}>
          {!isNamed && file !== lines[i - 1]?.file && <span className={styles.file}>{file}</span>}
          <span className={styles.number}>
            <PlaceLink origin="check" place={{ path: file, line }}>
              {line}
            </PlaceLink>
          </span>
          <code>{escapeBidi(text)}</code>
        </Fragment>
      ))}
    </div>
  )
}
