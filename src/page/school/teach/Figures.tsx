import styles from '../staff/teach.module.css'

/** A few large numbers, each under its name. */
export const Figures = ({ figures }: { figures: Record<string, string | number> }) => (
  <dl className={styles.figures}>
    {Object.entries(figures).map(([name, value]) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd>{value}</dd>
      </div>
    ))}
  </dl>
)
