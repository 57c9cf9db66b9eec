import { Listing } from '../puzzles/Excerpt.tsx'
import styles from './Defence.module.css'

/** The part of the `lab` fixture that a defence allows. */
const CALLS = `# Also lab.get, lab.put, lab.patch and lab.delete.
response = lab.post(url, json={}, headers={}, timeout=30)
response.status  # 0 if there was no response
response.json(), response.text, response.headers
response.elapsed  # in seconds

responses = lab.burst(url, times=10, method="POST", json={}, headers={})
responses = lab.at_once(("POST", url, {}), ("GET", url))

with lab.fault("down", to=service): ...
with lab.fault("latency", latency=3000, to=service): ...
with lab.fault("http_abort", httpStatus=503, to=service): ...
# The service does the work, but its response is lost.
with lab.fault("timeout", timeout=0, direction="downstream", to=service): ...

lab.sleep(5)
lab.restart(service)
lab.wait_ready(service)`

/** A reference that spares the candidate the manual. */
export const LabCalls = () => (
  <details className={styles.fold}>
    <summary>What a test can do</summary>
    <Listing source={CALLS} />
  </details>
)
