import { useState } from 'react'
import { COUNTS_FOR, type CountsFor } from '../../../../../contract/school-lessons.ts'
import type { WithdrawalEffects } from '../../../../../contract/school-scheme.ts'
import { useResource } from '../../use-resource.ts'
import { ReasonField, Select } from '../controls.tsx'
import { EffectOnClass } from '../effects/Effects.tsx'
import common from '../teach.module.css'
import { useClass } from '../use-class.ts'

const CHOICES: Record<CountsFor, string> = {
  nobody: 'Nobody',
  'those-with-a-grade': 'Those whose total it raises',
  everybody: 'Everybody, with missing work as 0',
}

/** [SC106] [SC114] Whether a lesson still counts once it is withdrawn, and what that does to the totals. */
export function WithdrawalFields({ lesson }: { lesson: string }) {
  const { data, problem } = useResource<WithdrawalEffects>(`${useClass().path}/lessons/${lesson}/withdrawal`)
  const [chosen, setChosen] = useState<CountsFor>('those-with-a-grade')
  return (
    <>
      <div className={common.fields}>
        <Select
          label="It stays in the total of"
          name="countsFor"
          value={chosen}
          onChange={({ target }) => setChosen(target.value as CountsFor)}
        >
          {COUNTS_FOR.map((whom) => (
            <option key={whom} value={whom}>
              {CHOICES[whom]}
            </option>
          ))}
        </Select>
      </div>
      <EffectOnClass effect={data?.[chosen]} problem={problem} />
      <ReasonField />
    </>
  )
}
