import { billedRates, isConfirmed, PRICES_DATE, rateText, type Ledger } from '../../../views/cost/index.ts'
import { countText, numberText } from '../../../views/reducers/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import styles from './cost.module.css'

/** The prices behind the bill, each with its source. */
export function Prices({ ledger }: { ledger: Ledger }) {
  const rates = billedRates(ledger)
  const open = rates.filter(({ rate }) => !isConfirmed(rate)).length
  return (
    <details className={styles.prices}>
      <summary>{`Prices as of ${PRICES_DATE}${open > 0 ? `, ${countText(open, 'of them', 'of them')} unconfirmed` : ''}`}</summary>
      <table className={styles.table}>
        <ColumnHeads titles={['Item', 'Price', 'Free per month']} />
        <tbody>
          {rates.map(({ owner, rate }) => (
            <tr key={`${owner} ${rateText(rate)}`}>
              <th scope="row">{owner}</th>
              <td>
                <a href={rate.source} target="_blank" rel="noreferrer">
                  {rateText(rate)}
                </a>
                {!isConfirmed(rate) && <em> unconfirmed</em>}
              </td>
              <td>{rate.free ? numberText(rate.free.amount) : '–'}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        On-demand prices in US dollars. Unconfirmed prices come from third parties. Data transfer, storage and logs are
        not part of the bill.
      </p>
    </details>
  )
}
