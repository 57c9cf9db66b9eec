import { getDeployTarget } from '../../../course/sitting/action-text.ts'
import { findRepair, type Observations } from '../../../course/sitting/observations.ts'
import { MINUTE, type Plan } from '../../../course/sitting/plan.ts'
import { getDeployedEdits } from '../../../course/sitting/rules.ts'
import type { Ns } from '../../shared/stores/contract.ts'
import type { Mail } from './state.ts'

/**
 * The mails up to a moment, the newest first: tasks, thanks for those that are done, and news of colleagues'
 * deployments.
 */
export function listMails(
  { tasks }: Plan,
  { seen, deployments }: Pick<Observations, 'seen' | 'deployments'>,
  now: Ns,
): Mail[] {
  const ofTasks = tasks
    // A mail that a school has not dealt yet is blank.
    .filter(({ mailed, mail }) => mailed <= now && mail.subject !== '')
    .flatMap(({ number, mailed, mail }): Mail[] => {
      const repair = findRepair(
        seen.filter(({ task }) => task === number),
        false,
      )
      const thanks = repair && {
        id: `thanks-${number}`,
        t: Math.max(mailed, repair.t + MINUTE),
        from: mail.from,
        subject: `Re: ${mail.subject}`,
        text: 'That seems to be fixed. Thank you!',
      }
      return [{ id: `task-${number}`, t: mailed, ...mail, task: number }, ...(thanks ? [thanks] : [])]
    })
  const deployed = deployments.flatMap(({ seq, t, command }): Mail[] => {
    const service = getDeployTarget(command)
    if (service === null) return []
    const paths = Object.keys(getDeployedEdits(command)).map((path) => `\`${path}\``)
    return [
      {
        id: `deployment-${seq}`,
        t,
        deployment: seq,
        from: 'Deployments',
        subject: `A colleague has deployed ${service}`,
        text: `Your editor now shows the new ${paths.join(' and ')}.`,
      },
    ]
  })
  return [...ofTasks, ...deployed].sort((a, b) => b.t - a.t)
}
