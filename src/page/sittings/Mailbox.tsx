import { Fragment, useEffect } from 'react'
import { Inbox } from 'lucide-react'
import { minutesText } from '../../course/sitting/action-text.ts'
import { useLessonStores } from '../lab/index.ts'
import type { Mail, SittingStores } from './stores/state.ts'
import { classes, EmptyState, InlineCode, toast } from '../design/index.ts'
import { DiffLink } from './Deployments.tsx'
import { useSitting } from './use-sitting.ts'
import styles from './scoring/sitting.module.css'

export function Mailbox() {
  const mails = useSitting((state) => state.mails)
  if (mails.length === 0) return <NoMail />
  return (
    <ol className={styles.mails} aria-label="Emails, newest first">
      {mails.map(({ id, t, from, subject, text, task, deployment }) => (
        <li key={id} className={classes(styles.mail, task === undefined && styles.minor)}>
          <p className={styles.sender}>
            <span>{from}</span>
            <span>
              {task !== undefined && `task ${task} · `}
              {minutesText(t)}
            </span>
          </p>
          <h3>{subject}</h3>
          <MailText text={text} deployment={deployment} />
        </li>
      ))}
    </ol>
  )
}

/** Mails come from the lab's log, so a sitting that is being restored has none until the lab has caught up. */
function NoMail() {
  const isElsewhere = useSitting(({ phase }) => phase === 'elsewhere')
  const isComing = useSitting(({ plan, record, goal }) => (record.handedIn ?? goal) >= plan.tasks[0]!.mailed)
  if (isElsewhere) return <EmptyState icon={<Inbox />} title="Your inbox is in the other tab" />
  if (isComing)
    return (
      <EmptyState icon={<Inbox />} title="Fetching your email…">
        Your email appears as soon as the lab has caught up.
      </EmptyState>
    )
  return (
    <EmptyState icon={<Inbox />} title="No emails yet">
      The first email arrives within a minute. Until then, see how the platform is doing.
    </EmptyState>
  )
}

/** In the news of a deployment, each file's name links to its diff. */
function MailText({ text, deployment: seq }: Pick<Mail, 'text'> & { deployment: number | undefined }) {
  const deployment = useSitting(({ deployments }) => deployments.find((one) => one.seq === seq))
  if (deployment !== undefined)
    return (
      <p>
        {text.split('`').map((piece, i) => (
          <Fragment key={i}>{i % 2 === 1 ? <DiffLink deployment={deployment} path={piece} /> : piece}</Fragment>
        ))}
      </p>
    )
  return text
    .trim()
    .split(/\n\s*\n/)
    .map((paragraph) => (
      <p key={paragraph}>
        <InlineCode text={paragraph} />
      </p>
    ))
}

/** Announces a mail, because the mailbox may be out of view. Those that a replay brings again are no news. */
export function MailToasts() {
  const { sitting } = useLessonStores<SittingStores>()
  useEffect(
    () =>
      sitting!.subscribe(({ mails, phase }, before) => {
        const mail = mails.find(({ id }) => !before.mails.some((one) => one.id === id))
        if (mail && phase === 'running') toast(`${mail.from}: ${mail.subject}`)
      }),
    [sitting],
  )
  return null
}
