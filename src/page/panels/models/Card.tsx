import type { ModelCard, ModelField } from '../../../contract/model-card.ts'
import { countText } from '../../../views/reducers/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import styles from './models.module.css'
import { capitaliseFirst, createUnitFormatter } from './model-text.ts'

/** What the project says of a version. */
export function Card({ card }: { card: ModelCard }) {
  const { data, figures, limits } = card
  return (
    <details className={styles.card} open>
      <summary>{`About version ${card.version}`}</summary>
      <Values title="Inputs" fields={card.inputs} />
      <Values title="Outputs" fields={card.outputs} />
      <dl>
        {(data.about !== undefined || data.rows !== undefined) && (
          <>
            <dt>Training data</dt>
            <dd>
              {[data.about, data.rows === undefined ? undefined : countText(data.rows, 'row')]
                .filter((text) => text !== undefined)
                .join(', ')}
            </dd>
          </>
        )}
        {data.source !== undefined && (
          <>
            <dt>Source</dt>
            <dd>
              {/^https?:\/\//.test(data.source) ? (
                <a href={data.source} target="_blank" rel="noreferrer">
                  {data.source}
                </a>
              ) : (
                data.source
              )}
            </dd>
          </>
        )}
        {data.licence !== undefined && (
          <>
            <dt>Licence</dt>
            <dd>{data.licence}</dd>
          </>
        )}
        {figures.map(([name, value]) => (
          <div key={name}>
            <dt>{capitaliseFirst(name)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
        {limits.length > 0 && (
          <>
            <dt>Limits</dt>
            <dd>
              {limits.map((limit) => (
                <p key={limit}>{limit}</p>
              ))}
            </dd>
          </>
        )}
      </dl>
    </details>
  )
}

function Values({ title, fields }: { title: string; fields: readonly ModelField[] }) {
  if (fields.length === 0) return null
  return (
    <table className={styles.table}>
      <ColumnHeads titles={[title, 'Trained on']} />
      <tbody>
        {fields.map((field) => (
          <tr key={field.name}>
            <th scope="row">
              {field.name}
              {field.about !== '' && <small>{field.about}</small>}
            </th>
            <td>{trainedOn(field)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** 0.2 to 12 km */
function trainedOn({ unit, range, training }: ModelField): string {
  const number = createUnitFormatter('')
  const ends = training && 'quantiles' in training ? [training.quantiles[0]!, training.quantiles.at(-1)!] : range
  if (ends) return `${number(ends[0]!)} to ${createUnitFormatter(unit)(ends[1]!)}`
  return training && 'shares' in training
    ? training.shares.map(([value]) => value).join(', ')
    : unit === ''
      ? ''
      : `in ${unit}`
}
