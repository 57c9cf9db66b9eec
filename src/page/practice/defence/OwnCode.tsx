import { useCallback, useState } from 'react'
import type { Offers } from '../../../contract/defence.ts'
import type { DefenceLab } from './stores/lab.ts'
import { OtherFiles } from '../review/Diff.tsx'
import { Trial } from '../review/Trial.tsx'
import styles from './Defence.module.css'

/** What a candidate may consult: their other files, and a lab that runs their code unchanged. */
export function OwnCode({ lab, offers, shown }: { lab: DefenceLab; offers: Offers; shown: string }) {
  const [wasOpened, setOpened] = useState(false)
  // A school's page gets the same offers again as another object.
  const [first] = useState(offers)
  const open = useCallback(() => lab.openBench(first), [lab, first])
  return (
    <>
      <OtherFiles files={lab.files} shown={[shown]} />
      <details className={styles.fold} onToggle={() => setOpened(true)}>
        <summary>Try your own code, unchanged</summary>
        {wasOpened && <Trial open={open} verdict={() => 'This is what your own code does.'} />}
      </details>
    </>
  )
}
