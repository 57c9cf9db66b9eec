import { moneyText, type FunctionPrice, type UnitPrice } from '../../../views/cost/index.ts'
import { countText, msText, numberText } from '../../../views/reducers/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import { classes } from '../../design/index.ts'
import styles from './cost.module.css'

/** What a million calls of each function cost, a million of its messages, and a month of its provisioned environments. */
export function UnitPrices({ prices }: { prices: readonly FunctionPrice[] }) {
  const uncalled = prices.filter(({ calls }) => calls === null).map(({ name }) => name)
  if (prices.every(({ calls, provisioned }) => calls === null && provisioned === 0))
    return <p className={styles.note}>The price of a million calls appears here once a function has run.</p>
  return (
    <section className={styles.units}>
      <table className={classes(styles.table, styles.unitTable)}>
        <caption className="visually-hidden">Unit prices</caption>
        <ColumnHeads titles={['Function', 'Based on', 'Price', 'With cold starts']} />
        <tbody>
          {prices.map((price) => (
            <Rows key={price.name} {...price} />
          ))}
        </tbody>
      </table>
      <p className={styles.note}>
        {`Without the free tier.${uncalled.length > 0 ? ` No calls yet: ${uncalled.join(', ')}.` : ''}`}
      </p>
    </section>
  )
}

const unbroken = (text: string): string => text.replaceAll(' ', '\u00a0')

function Rows({ name, memoryMb, averageMs, calls, messages, provisioned }: FunctionPrice) {
  const average = unbroken(`${numberText(memoryMb)} MB × ${msText(averageMs)}`)
  return (
    <>
      {calls && <Row name={name} basis={`${countText(calls.count, 'call')}, ${average}`} unit="calls" price={calls} />}
      {messages && (
        <Row name={`${name} + queue`} basis={countText(messages.count, 'message')} unit="messages" price={messages} />
      )}
      {provisioned > 0 && (
        <tr>
          <th scope="row">{name}</th>
          <td>Provisioned environments</td>
          <td colSpan={2}>
            <b data-testid="cost-figure">{moneyText(provisioned)}</b> a month, busy or not
          </td>
        </tr>
      )}
    </>
  )
}

function Row({ name, basis, unit, price }: { name: string; basis: string; unit: string; price: UnitPrice }) {
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>
        {basis}
        {price.failed > 0 && (
          <span className={styles.failed}>{` ${unbroken(`(${numberText(price.failed)} failed)`)}`}</span>
        )}
      </td>
      <td>
        <b data-testid="cost-figure">{moneyText(price.perMillion)}</b> {`per million ${unit}`}
      </td>
      <td>{moneyText(price.withColdStarts)}</td>
    </tr>
  )
}
