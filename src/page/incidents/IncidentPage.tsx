import { CloudOff } from 'lucide-react'
import { useCallback, useState } from 'react'
import { Button } from '../design/Button.tsx'
import { useAppStores } from '../shared/hooks.tsx'
import { Message } from '../shared/Message.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import { Opened } from '../workbench/Opened.tsx'
import type { WorkbenchParts } from '../workbench/parts.ts'
import { Briefing, OtherIncident } from './Briefing.tsx'
import { adaptCommandsToIncident } from './incident-commands.ts'
import { DeployButton, IncidentHeader } from './IncidentHeader.tsx'
import { IncidentPane } from './IncidentPane.tsx'
import type { IncidentApp } from './stores/incidents.ts'
import { createRecords } from './stores/records.ts'
import type { OpenIncident } from './stores/schemas.ts'

/** [IP1] An incident in a milestone's project: the briefing, and then the lab. */
export default function IncidentPage({ id }: { id: string }) {
  const app = useAppStores<IncidentApp>()
  const [open, setOpen] = useState(app.storeOf(createRecords).open)
  const abandon = async () => {
    ;(await app.incidents!()).abandon(open!)
    setOpen(undefined)
  }
  if (app.school || !app.cards.some((card) => card.id === id && card.hasIncidents))
    return <NotFound what="This incident" />
  if (open === undefined) return <Briefing id={id} onBegun={setOpen} />
  if (open.lessonId !== id) return <OtherIncident lessonId={open.lessonId} onAbandon={abandon} />
  return <InLab incident={open} onAbandon={abandon} />
}

const changeParts = (usual: WorkbenchParts): WorkbenchParts => ({
  ...usual,
  Text: IncidentPane,
  SheetFoot: () => null,
  DeployButton,
})

function InLab({ incident, onAbandon }: { incident: OpenIncident; onAbandon(): Promise<void> }) {
  const { incidents } = useAppStores<IncidentApp>()
  const open = useCallback(async () => {
    const stores = await (await incidents!()).open(incident)
    return { ...stores, adaptCommands: adaptCommandsToIncident(stores) }
  }, [incidents, incident])
  const failed = ({ message }: Error, again: () => void) => (
    <Message
      title="The incident could not be opened"
      icon={<CloudOff />}
      onRetry={again}
      action={<Button onPress={() => void onAbandon()}>Discard the incident</Button>}
    >
      <p>{message}</p>
    </Message>
  )
  return (
    <Opened title="On call" open={open} failed={failed}>
      {(Page) => <Page header={<IncidentHeader />} changeParts={changeParts} />}
    </Opened>
  )
}
