import styles from './DefencePage.module.css'

/** [DF16] What a score does not show. */
export const Caveats = () => (
  <p className={styles.caveat}>
    Nobody supervises this defence, so it can be done with help. Your certificate says that it was unsupervised.
  </p>
)
