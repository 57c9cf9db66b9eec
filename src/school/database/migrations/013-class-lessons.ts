export const CLASS_LESSONS = [
  'alter table classes add lessons_revision uuid',
  `create table lesson_editions (
    id uuid primary key default gen_random_uuid(),
    class_id uuid not null references classes on delete cascade,
    lesson text not null,
    number integer,
    based_on integer,
    author_id uuid references users on delete set null,
    at timestamptz not null,
    note text not null default '',
    state text not null check (state in ('waiting', 'proving', 'failed', 'proved')),
    proof json not null default '[]',
    folder json not null,
    built json,
    shown json,
    as_earlier json
  )`,
  'create index on lesson_editions (class_id, lesson, number)',
  `create table class_lessons (
    class_id uuid not null references classes on delete cascade,
    lesson text not null,
    edition_id uuid references lesson_editions,
    author_id uuid references users on delete set null,
    at timestamptz,
    part text,
    position integer,
    is_withdrawn boolean not null default false,
    primary key (class_id, lesson)
  )`,
]
