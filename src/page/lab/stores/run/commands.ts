import type { RunContext } from './context.ts'
import { goBack } from './go-back.ts'
import type { HotReload } from './hot-reload.ts'
import { isLive, type RunState } from './state.ts'

type CommandActions = Pick<RunState, 'send' | 'request' | 'query' | 'inspect' | 'dial'>

/** The actions that send something into a run. */
export function commandActions(context: RunContext, reload: HotReload): CommandActions {
  const { ports, get } = context
  return {
    send(command) {
      const { run } = context.current
      if (run === null || !isLive(get())) return false
      // Socket commands come from pages in the preview, not from the learner, so they do not take the run back.
      if (command.type !== 'socket') goBack(context)
      run.send(command.type === 'kubectl' ? reload.withEdits(command) : command)
      return true
    },

    request(request, times = 1) {
      const id = ports.newId()
      const send = (suffix: string) => get().send({ type: 'http', request: { ...request, id: id + suffix } })
      if (!send('')) return ''
      for (let i = 1; i < times; i++) send(`+${i}`)
      return id
    },

    query: (process, sql, database) =>
      get().send({ type: 'query', process, id: ports.newId(), sql, ...(database === undefined ? {} : { database }) }),

    inspect: async (process, table) =>
      (await context.current.run?.inspect?.(process, table)) ?? { error: 'The lab is not running.' },

    dial: context.sockets.dial,
  }
}
