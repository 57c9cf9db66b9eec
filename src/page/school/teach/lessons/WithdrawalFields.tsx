import { COUNTS_FOR, type CountsFor } from '../../../../contract/school-lessons.ts'
import { ReasonField, Select } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'

const CHOICES: Record<CountsFor, string> = {
  nobody: 'Nobody',
  'those-with-a-grade': 'Those whose total it raises',
  everybody: 'Everybody, with missing work as 0',
}

/** [SC106] Whether a lesson still counts once it is withdrawn. */
export const WithdrawalFields = () => (
  <div className={common.fields}>
    <Select label="It stays in the total of" name="countsFor" defaultValue="those-with-a-grade">
      {COUNTS_FOR.map((whom) => (
        <option key={whom} value={whom}>
          {CHOICES[whom]}
        </option>
      ))}
    </Select>
    <ReasonField />
  </div>
)
