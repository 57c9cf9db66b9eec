import { Copy } from 'lucide-react'
import { moneyText, type Bill } from '../../../views/cost/index.ts'
import { IconButton, plainToast } from '../../design/index.ts'
import { tryCopy } from '../../shared/clipboard.ts'
import styles from './cost.module.css'
import { billText, loadText } from './cost-text.ts'

/** The month's bill in one number. */
export function Headline({ bill }: { bill: Bill }) {
  const { month, free, rate } = bill
  return (
    <header className={styles.headline}>
      <p>
        <strong data-testid="cost-figure">{moneyText(month)}</strong> a month
      </p>
      <IconButton size="sm" label="Copy the bill as text" onPress={() => void copy(billText(bill))}>
        <Copy aria-hidden />
      </IconButton>
      <p className={styles.note}>
        {rate > 0 ? `If this traffic continued all month: ${loadText(rate)}.` : 'No function has finished a call yet.'}
        {free > 0 &&
          ` The free tier ${month === 0 ? 'covers all of it' : 'saves'}${month === 0 ? `; otherwise it would cost ${moneyText(free)}` : ` ${moneyText(free)}`}.`}
      </p>
    </header>
  )
}

async function copy(text: string): Promise<void> {
  plainToast((await tryCopy(text)) ? 'Copied the bill.' : 'The clipboard is not available.')
}
