import { unlessRefused, type Play } from './play.ts'
import { PERSONAL_DATA } from './secrets.ts'
import { LEARNERS, type Who } from './steps.ts'
import type { Tally } from './tally.ts'

/** [SC162] Each learner asks for everything that could hold somebody's work. The play searches each response. */
export async function askForAllWork(play: Play, tally: Tally): Promise<void> {
  const { secrets } = play
  // Four hands in least, and stands for all who have never been in a group.
  const wasInGroup = (who: Who) => secrets.facts.some((fact) => fact.kind === 'groups' && fact.groups[who])
  for (const who of LEARNERS.filter((one) => one === 'Four' || wasInGroup(one))) {
    const [path, hidden] = [play.pathOf(who), secrets.listHiddenFrom(who)]
    if (hidden.length === 0) continue
    const addresses = [
      PERSONAL_DATA,
      ...secrets.lessons.flatMap((id) => [`${path}/feedback/${id}`, `/api/account/submissions/${id}`]),
      ...hidden.slice(-1).map((marker) => `${path}/submissions/${secrets.ids.get(marker)![0]}`),
    ]
    for (const address of addresses) await unlessRefused(play.readText(who, address))
    tally.add('a stranger does not')
  }
  tally.add('a partner reads', secrets.hasShared)
}
