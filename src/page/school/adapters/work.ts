import { WORK_LIMITS } from '../../../contract/school-learner.ts'
import { createVariantStorage } from '../../shared/stores/storage/local.ts'
import { readJson, writeJson } from '../../shared/stores/storage/storage.ts'
import { openTabChannel } from '../../shared/stores/storage/tabs.ts'
import type { SettingsStorage } from '../../shared/stores/ports.ts'
import type { SchoolWork } from '../../shared/stores/school/work.ts'
import { WorkSync, type WorkPorts } from '../platform/adapters/work-sync.ts'
import { eraseStorage } from './erase-storage.ts'
import { listUnsyncedWork } from './unsynced-work.ts'
import { Exchange } from './work-exchange.ts'
import { syncLessonDrafts } from './sync-lesson-drafts.ts'
import { Follower } from './sync-work.ts'
import { findGuestWork, createOwnerPorts } from './guest-work.ts'
import { withVariantNotes } from './variant-notes.ts'
import type { BackupPorts } from '../../device/backup/stores/types.ts'
import type { BackupApp } from '../../device/backup/stores/reminder.ts'
import type { PlaygroundApp } from '../../playground/stores/ports.ts'

const GUEST_WORK = 'Work that was done here while nobody was signed in. If it is yours, add it to your account first.'

/** Whose storage the page uses now, and whose it uses when nobody is signed in. `place` as for the database. */
interface Owners {
  owner: string
  guest: string
  place: string
}

/** Starts to keep the signed-in account's work in step with the school. It does not wait for the network. */
export function openSchoolWork(
  stores: BackupApp & PlaygroundApp,
  page: BackupPorts & Pick<WorkPorts, 'variantsOf'>,
  { owner, guest, place }: Owners,
): SchoolWork {
  const school = stores.school!
  const kept = (name: string): SettingsStorage => ({
    read: () => readJson(`faultline:${name}:${owner}`),
    write: (value) => writeJson(`faultline:${name}:${owner}`, value),
  })
  const ports = { ...page, tabs: openTabChannel(owner), keeper: 'school', mostBrowsers: WORK_LIMITS.browsers }
  const sync = new WorkSync({ ...ports, versions: kept('draft-versions') })
  const work = withVariantNotes(sync, createVariantStorage(owner), ports)
  const exchange = new Exchange(work, stores.progress, { ...ports, school, copies: kept('school-copies') })
  const follower = new Follower(exchange, stores.cards, stores.progress, ports)
  const { store } = follower

  const isAuthor = (): boolean => {
    const { account } = school.store.getState()
    return account !== null && (account.isOwner || account.classes.some(({ role }) => role !== 'learner'))
  }
  const drafts = syncLessonDrafts(() => stores.projects(), store, {
    ...{ ...page, school, isAuthor },
    tabs: openTabChannel(owner),
    agreed: kept('lesson-draft-copies'),
  })
  const syncAll = async () => void (await Promise.all([follower.sync(), drafts.sync()]))

  void syncAll()
  for (const event of ['online', 'focus']) addEventListener(event, () => void syncAll())
  // Phones kill hidden pages without a word.
  document.addEventListener(
    'visibilitychange',
    () => void (document.hidden ? Promise.all([follower.save(), drafts.sync()]) : syncAll()),
  )

  const guestPorts = createOwnerPorts(guest, place, page)
  const [brought, declined] = [kept('guest-work-brought'), kept('guest-work-declined')]
  let offered = ''
  void findGuestWork(stores, guestPorts).then((found) => {
    if (found === null || found.digest === brought.read()) return
    offered = found.digest
    store.setState({ guestWork: offered === declined.read() ? 'declined' : 'offered' })
  })

  /** Whose the guest's work is, as far as the learner has said. If there is none, nothing is left to keep. */
  async function whoseGuestWork(): Promise<'theirs' | 'another’s' | 'unknown'> {
    const found = await findGuestWork(stores, guestPorts)
    if (found === null || found.digest === brought.read()) return 'theirs'
    return found.digest === declined.read() ? 'another’s' : 'unknown'
  }
  let isGuestWorkNamed = false

  return {
    store,
    sync: syncAll,
    get lessonDrafts() {
      return isAuthor() ? drafts : undefined
    },
    arrived: (lessonId) => follower.arrived(lessonId),
    async bringGuestWork() {
      const found = await findGuestWork(stores, guestPorts)
      if (found !== null) {
        // A backup skips a lesson that has files already, so the guest first merges like one more browser.
        const ofGuest = new WorkSync({ ...ports, ...guestPorts, versions: kept('guest-versions') })
        for (const id of found.edited) {
          const files = await ofGuest.toStore(id, undefined)
          if (files) follower.tell(id, await work.restore(id, files))
          else follower.tell(id, ['Your earlier files are too large to merge. Sign out to open them.'])
          follower.noteEdit(id)
        }
        const { problem } = await stores.loadProgress(found.backup)
        if (problem !== '') throw new Error(problem)
        brought.write(found.digest)
      }
      store.setState({ guestWork: 'none' })
    },
    declineGuestWork() {
      declined.write(offered)
      store.setState({ guestWork: 'declined' })
    },
    async onlyHere() {
      const unsynced = await listUnsyncedWork(stores, { store, sync: syncAll }, drafts)
      isGuestWorkNamed = (await whoseGuestWork()) === 'unknown'
      return isGuestWorkNamed ? [...unsynced, GUEST_WORK] : unsynced
    },
    async erase() {
      await Promise.all([follower.stop(), drafts.stop()])
      const erasesGuest = isGuestWorkNamed || (await whoseGuestWork()) === 'theirs'
      await eraseStorage(
        { account: school.store.getState().account!.id, guest: erasesGuest ? guest : null },
        page.newId,
      )
    },
  }
}
