import { CAUSE_WORDS, moneyText, type Bill } from '../../../views/cost/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import styles from './cost.module.css'
import { paidCauses } from './cost-text.ts'

/** The bill by function, and by the queues and tables that the lab uses. */
export function Owners({ bill: { owners } }: { bill: Bill }) {
  return (
    <section className={styles.section}>
      <h3>Where the money goes</h3>
      <table className={styles.table}>
        <ColumnHeads titles={['Function or service', 'Mostly', 'Per month']} />
        <tbody>
          {owners.map(({ name, month, causes }) => {
            const [first] = paidCauses(causes)
            return (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td>{first && CAUSE_WORDS[first]}</td>
                <td>{moneyText(month)}</td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}
