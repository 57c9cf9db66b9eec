import { Lock } from '../../lab/packages/lock.ts'
import { PACKAGES } from '../sandbox/places.ts'
import { IndexSource } from './index-source.ts'
import { PackageStore } from './store.ts'

/** Puts the packages in the text of one or more locks into this machine's store, as far as they are available. */
export async function fetchLocked(text: string): Promise<void> {
  if (PACKAGES === null) return
  const wanted = [...new Set(text.match(/^[a-z0-9-]+==\S+/gm))].map((line) => {
    const [name = '', version] = line.split('==')
    return { name, specifier: `==${version}` }
  })
  await new IndexSource(new PackageStore(PACKAGES), new Lock(text), () => {}).find(wanted)
}
