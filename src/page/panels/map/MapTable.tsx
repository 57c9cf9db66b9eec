import { memo } from 'react'
import { shareText, whoText } from '../../../views/reducers/index.ts'
import { ColumnHeads } from '../../design/ColumnHeads.tsx'
import { describeProcessState } from './process-states.ts'
import { useAtPace } from '../parts/use-at-pace.ts'
import { describeFleet } from './Fleet.tsx'
import { trafficText, type MapContent } from './map-content.ts'
import { podText } from './workload.ts'

/** How often the table changes at most, in ms. The browser lays out all of it for a single number. */
const PACE = 500

/** The map as a table, for screen readers. */
export const MapTable = memo(
  function MapTable(props: { picture: MapContent }) {
    const picture = useAtPace(props.picture, PACE)
    return (
      <div className="visually-hidden">
        <table>
          <caption>Services</caption>
          <ColumnHeads titles={['Service', 'State', 'Starts', 'Faults']} />
          <tbody>
            {picture.nodes
              .filter((n) => !n.outsider)
              .map((n) => (
                <tr key={n.id}>
                  <th scope="row">{n.title}</th>
                  <td>
                    {describeProcessState(n).word}
                    {n.fleet && `, ${describeFleet(n.fleet)}`}
                    {n.workload?.pods.map((pod) => `; ${podText(pod)}`)}
                  </td>
                  <td>{n.process?.generation ?? 0}</td>
                  <td>{n.badge?.title ?? 'none'}</td>
                </tr>
              ))}
          </tbody>
        </table>
        <table>
          <caption>Links, in the last 10 seconds</caption>
          <ColumnHeads titles={['From', 'To', 'Traffic', 'Failed', 'In flight', 'Faults']} />
          <tbody>
            {picture.links.map((l) => (
              <tr key={l.id}>
                <td>{whoText(l.from)}</td>
                <td>{l.to}</td>
                <td>{trafficText(l)}</td>
                <td>{shareText(l.traffic.errorShare)}</td>
                <td>{l.inFlight}</td>
                <td>{l.badge?.title ?? 'none'}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    )
  },
  (a, b) => lookOf(a.picture) === lookOf(b.picture),
)

const lookOf = (picture: MapContent) => [...picture.nodes, ...picture.links].map((one) => one.id + one.look).join()
