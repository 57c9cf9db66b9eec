import { useEffect, useState } from 'react'
import type { AvailablePackages, PackageVersion } from '../../../contract/packages.ts'
import { plural } from '../../../lib/plural.ts'
import type { PackagesStore } from './stores/packages.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { NOT_LOADED } from '../../design/index.ts'
import styles from './Packages.module.css'

/** Lists the packages that need no package index: the sandbox's, and those that this browser has downloaded. */
export default function AvailableDialog({ packages, onClose }: { packages: PackagesStore; onClose(): void }) {
  const [available, setAvailable] = useState<AvailablePackages | 'failed' | null>(null)
  const [search, setSearch] = useState('')
  useEffect(() => {
    packages
      .getState()
      .available()
      .then(setAvailable, () => setAvailable('failed'))
  }, [packages])
  const wanted = search.trim().toLowerCase().replaceAll(/[_.]/g, '-')
  const matching = (kind: keyof AvailablePackages): PackageVersion[] =>
    available === null || available === 'failed' ? [] : available[kind].filter(({ name }) => name.includes(wanted))
  const [downloaded, builtIn] = [matching('downloaded'), matching('builtIn')]
  const count = downloaded.length + builtIn.length
  return (
    <Dialog title="Available packages" size="md" isOpen scrolls onClose={onClose}>
      <div className={styles.available}>
        <p>These packages need no package index, so you can add them while you are offline.</p>
        <input
          className={styles.field}
          type="search"
          aria-label="Search packages"
          placeholder="Search packages"
          autoFocus
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
        <p role="status">
          {available === 'failed' ? NOT_LOADED : available === null ? 'Loading…' : `${plural(count, 'package')}.`}
        </p>
        <Group title="Downloaded to this browser" packages={downloaded} />
        <Group title="Built in" packages={builtIn} />
      </div>
    </Dialog>
  )
}

function Group({ title, packages }: { title: string; packages: readonly PackageVersion[] }) {
  if (packages.length === 0) return null
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul>
        {packages.map(({ name, version }, i) => (
          <li key={i}>
            <b>{name}</b> {version || 'stand-in'}
          </li>
        ))}
      </ul>
    </section>
  )
}
