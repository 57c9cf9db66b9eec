export const SAVED_WORK = [
  `create table saved_work (
    user_id uuid not null references users on delete cascade,
    kind text not null check (kind in ('drafts', 'progress')),
    lesson text not null,
    revision double precision not null,
    bytes integer not null,
    value json not null,
    primary key (user_id, kind, lesson)
  )`,
]
