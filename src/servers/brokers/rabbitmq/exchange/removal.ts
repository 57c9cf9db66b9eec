import type { Binding, Broker, Channel, Exchange } from '../state.ts'
import { getChannelPeer, emitBinding, emitExchange } from '../events.ts'

export function removeBinding(broker: Broker, exchange: Exchange, binding: Binding, channel: Channel | null): void {
  exchange.bindings = exchange.bindings.filter((one) => one !== binding)
  emitBinding(broker, exchange, binding, 'deleted', getChannelPeer(broker, channel), channel?.connection.fd)
  // An auto-delete exchange is deleted with its last binding.
  if (exchange.autoDelete && exchange.bindings.length === 0 && broker.state.exchanges.get(exchange.name) === exchange)
    removeExchange(broker, exchange, channel)
}

/** Removes all bindings to a queue or exchange that is being deleted. */
export function removeBindingsTo(broker: Broker, kind: Binding['kind'], name: string, channel: Channel | null): void {
  for (const exchange of [...broker.state.exchanges.values()]) {
    for (const binding of exchange.bindings.filter((binding) => binding.kind === kind && binding.to === name))
      removeBinding(broker, exchange, binding, channel)
  }
}

export function removeExchange(broker: Broker, exchange: Exchange, channel: Channel | null): void {
  broker.state.exchanges.delete(exchange.name)
  for (const binding of exchange.bindings) removeBinding(broker, exchange, binding, channel)
  removeBindingsTo(broker, 'exchange', exchange.name, channel)
  emitExchange(broker, exchange, 'deleted', getChannelPeer(broker, channel), channel?.connection.fd)
}
