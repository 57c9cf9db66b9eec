export const OPERATIONS = [
  `create table served_course (
    is_only boolean primary key default true check (is_only),
    digest text not null,
    seen_at timestamptz not null
  )`,
  'create index on submissions (at) where key is null',
]
