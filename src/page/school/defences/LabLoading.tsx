import { Button } from '../../design/index.ts'
import { Loading } from '../staff/controls.tsx'

/** Stands for a sitting's files until they have arrived. */
export const LabLoading = ({ problem, reload }: { problem: string; reload(this: void): void }) => (
  <div>
    <Loading what="the code" problem={problem} />
    {problem !== '' && <Button onPress={reload}>Try again</Button>}
  </div>
)
