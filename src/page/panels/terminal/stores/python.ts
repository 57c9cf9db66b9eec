import type { LabAccess } from './lab-access.ts'

/** Evaluates one entry in the console of a process. Resolves to true if the code continues on the next line. */
export async function evaluate(lab: LabAccess, process: string, code: string): Promise<boolean> {
  const id = lab.newId()
  const from = lab.events().length
  lab.send({ type: 'eval', process, id, code })
  const answer = await lab.wait(() => {
    // Read only the new events, because a run may be long.
    for (let i = lab.events().length - 1; i >= from; i--) {
      const event = lab.events()[i]!
      if (event.kind === 'eval' && event.id === id) return event
      if (event.kind === 'process.exit' && event.process === process)
        return `${process} has exited (${event.detail || `code ${event.code}`}): its console is closed`
    }
    return null
  })
  if (typeof answer === 'string') {
    lab.say('error', answer)
    return false
  }
  if (answer.text !== '') lab.say(answer.outcome === 'error' ? 'error' : 'out', answer.text.replace(/\n$/, ''))
  return answer.outcome === 'more'
}
