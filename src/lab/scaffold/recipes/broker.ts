import {
  addCheck,
  renderAwaitItemLines,
  connectClient,
  renderCreateItemLines,
  identifier,
  type Recipe,
} from '../connect.ts'
import { postItem } from '../items.ts'
import type { Broker } from './brokers.ts'
import { addConsumer } from './consumer.ts'

/** Adds a broker, makes a service publish its items there, and adds a service that consumes them. */
export const addBroker =
  (broker: Broker): Recipe =>
  (draft, { name, connect, consumer }) => {
    draft.addService(name, broker.yaml(name), connect, broker.comment)
    const [service] = connect
    const to = { name, address: broker.address(name), suffix: broker.suffix ?? 'URL' }
    const handler =
      service === undefined
        ? null
        : connectClient(draft, service, to, {
            ...broker.producer,
            module: `${identifier(name)}_producer`,
            about: `Publishes items to ${broker.title}.`,
            action: 'publish',
            packages: [broker.package],
          })
    draft.reread()
    const producer = handler && { name: service!, handler }
    const url = consumer === null ? null : addConsumer(draft, consumer, { broker, server: name, producer })
    const channel = `the ${broker.channel} \`items\``
    if (!handler?.source) {
      const text =
        consumer === null ? `Nothing is published yet.` : `\`${consumer}\` is waiting for items on ${channel}.`
      return {
        show: consumer === null ? draft.composePath : draft.beside(`${consumer}/main.py`),
        next: { text, view: 'bus' },
      }
    }

    const creating = renderCreateItemLines(handler.source)
    if (consumer === null) {
      const body = `"""${service} publishes each item to ${name}"""
${creating}
published = lab.wait(lambda: lab.messages("${name}"))
assert published, "${name} has received no message"`
      addCheck(draft, name, `${name}_receives_each_item`, body)
    } else {
      const claim = `"""${consumer} handles each item that ${service} publishes to ${name}"""`
      addCheck(
        draft,
        name,
        `${consumer}_handles_each_item`,
        `${claim}\n${creating}\n${renderAwaitItemLines(`${url}/items`, consumer)}`,
      )
    }
    const handling = consumer === null ? '' : `, and \`${consumer}\` handles it`
    const text = `Create an item: \`${service}\` publishes it to ${channel}${handling}.`
    return { show: handler.file, next: { text, request: postItem(handler.source), view: 'bus' } }
  }
