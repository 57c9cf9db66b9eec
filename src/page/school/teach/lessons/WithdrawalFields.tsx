import { COUNTS_FOR, type CountsFor } from '../../../../contract/school-lessons.ts'
import { Options, ReasonField, Select } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'

const CHOICES: Record<CountsFor, string> = {
  nobody: 'Nobody',
  'those-with-a-grade': 'Learners whose total it raises',
  everybody: 'Everybody, with missing work as 0',
}

/** [SC106] Whether a lesson still counts once it is withdrawn. */
export const WithdrawalFields = () => (
  <div className={common.fields}>
    <Select label="The lesson still counts for" name="countsFor" defaultValue="those-with-a-grade">
      <Options of={COUNTS_FOR.map((whom) => [whom, CHOICES[whom]])} />
    </Select>
    <ReasonField />
  </div>
)
