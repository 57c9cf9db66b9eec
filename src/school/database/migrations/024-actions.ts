const OF_ACTION = `add action_id uuid default nullif(current_setting('faultline.action', true), '')::uuid
  references actions on delete set null`

export const ACTIONS = [
  `create table actions (
    id uuid primary key,
    number integer generated always as identity,
    class_id uuid not null references classes on delete cascade,
    other_class_id uuid references classes on delete cascade,
    what text not null,
    original_id uuid not null,
    step integer not null,
    at timestamptz not null,
    author_id uuid references users on delete set null,
    is_by_assistant boolean not null,
    migration text not null,
    unique (original_id, step)
  )`,
  'create index on actions (class_id)',
  `create table action_rows (
    id integer generated always as identity primary key,
    action_id uuid not null references actions on delete cascade,
    table_name text not null,
    user_id uuid references users on delete cascade,
    lesson text,
    before jsonb,
    after jsonb
  )`,
  'create index on action_rows (action_id)',
  'create index on action_rows (user_id)',
  `create table action_learners (
    action_id uuid not null references actions on delete cascade,
    user_id uuid not null references users on delete cascade,
    in_class uuid not null references classes on delete cascade,
    records integer,
    primary key (action_id, user_id, in_class)
  )`,
  'create index on action_learners (user_id)',
  `alter table class_events ${OF_ACTION}`,
  `alter table decisions ${OF_ACTION}`,
  `alter table policies ${OF_ACTION}`,
  'create index on class_events (action_id)',
]
