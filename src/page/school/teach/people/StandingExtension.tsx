import { useState, type ChangeEvent } from 'react'
import type { Accommodation, Member } from '../../../../contract/school-teach.ts'
import { Field } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import { ReasonField } from '../../staff/controls.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import common from '../../staff/teach.module.css'
import { fromField, TIME_FIELD, TIME_ZONE, toField } from '../../staff/times.ts'

type Texts = Partial<Record<keyof Accommodation, string>>

const accommodationIn = ({ extraDays, extraMinutes, excusedUntil }: Texts): Accommodation => ({
  extraDays: Number(extraDays),
  extraMinutes: Number(extraMinutes),
  excusedUntil: fromField(excusedUntil),
})

/** [SC113] `path`: that of the member. */
export function StandingExtension({ path, member, onChange }: { path: string; member: Member; onChange(): void }) {
  const school = useSchool()
  const save = ({ reason, ...texts }: Record<string, string>) =>
    school.request('PUT', `${path}/accommodation`, { ...accommodationIn(texts), reason }).then(onChange)
  return (
    <Confirm
      opener="Extension"
      label={`Standing extension for ${member.name}`}
      title={`A standing extension for ${member.name}`}
      button="Save"
      fields={<Fields path={`${path}/accommodation`} present={member.accommodation} />}
      onConfirm={save}
    >
      A standing extension applies to all of this learner’s lessons, including past ones and any that you add later.
    </Confirm>
  )
}

function Fields({ path, present }: { path: string; present: Accommodation }) {
  const [typed, setTyped] = useState<Texts | null>(null)
  const texts = typed ?? {
    extraDays: String(present.extraDays || ''),
    extraMinutes: String(present.extraMinutes || ''),
    excusedUntil: toField(present.excusedUntil),
  }
  const preview = usePreview(path, typed && accommodationIn(typed))
  const field = (name: keyof Accommodation) => ({
    name,
    value: texts[name],
    onChange: ({ target }: ChangeEvent<HTMLInputElement>) => setTyped({ ...texts, [name]: target.value }),
  })
  return (
    <>
      <div className={common.fields}>
        <Field label="Extra days for every deadline" type="number" min={0} max={365} {...field('extraDays')} />
        <Field label="Extra minutes for every exam" type="number" min={0} {...field('extraMinutes')} />
        <Field
          label={`Joined late: excuse missing work due by (${TIME_ZONE})`}
          {...TIME_FIELD}
          {...field('excusedUntil')}
        />
      </div>
      {typed && <ShownEffect {...preview} />}
      <ReasonField />
    </>
  )
}
