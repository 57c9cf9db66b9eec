import { UNSUPERVISED_DEFENCE } from '../../course/certify/account.ts'
import styles from './certificate.module.css'

/** [A13] The holder and the verifier read the same words. */
export function WhatItProves() {
  return (
    <div className={styles.proves}>
      <section aria-labelledby="proves">
        <h2 id="proves">What a confirmed certificate proves</h2>
        <ul>
          <li>The work in it passes this course’s checks, and earns the points that it states.</li>
          <li>
            Nobody has to take the holder’s word for that. The verifier’s own browser runs the work again, with this
            site’s copy of the checks.
          </li>
        </ul>
      </section>
      <section aria-labelledby="proves-not">
        <h2 id="proves-not">What it does not prove</h2>
        <ul>
          <li>Who wrote the work. Nobody signs the certificate, and anyone can put another name on it.</li>
          <li>When it was done, how long it took, or with what help. Solutions may be public, on this site too.</li>
          <li>
            Its claims about solutions and defences, which the holder’s browser recorded.
            {UNSUPERVISED_DEFENCE}
          </li>
          <li>
            That the holder understands the work, or that it was not written to fool the checks. To find out, read the
            work and ask them about it.
          </li>
        </ul>
      </section>
    </div>
  )
}
