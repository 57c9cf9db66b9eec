import { expect, it } from 'vitest'
import { assignServiceColours } from '../../../src/page/panels/traces/service-colours.ts'
import type { ProcessView } from '../../../src/views/reducers/topology-view.ts'

it('[U14] gives each service a colour, which its replicas and pods share', () => {
  const services = { db: 'db', 'orders-1': 'orders', 'orders-2': 'orders', 'api-x7': 'api-x7', 'api-k2': 'api-k2' }
  const processes = new Map(Object.entries(services).map(([name, service]) => [name, { name, service } as ProcessView]))
  const owners = new Map(['api-x7', 'api-k2'].map((pod) => [pod, 'api']))
  const colourOf = assignServiceColours({ processes, owners }, ['blue', 'teal', 'pink', 'grey'])
  expect(Object.keys(services).map(colourOf)).toEqual(['blue', 'teal', 'teal', 'pink', 'pink'])
  expect(['orders', 'api', 'example.com'].map(colourOf)).toEqual(['teal', 'pink', 'grey'])
})
