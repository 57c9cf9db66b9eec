export const ACCOUNTS_AND_GRADES = [
  `create table users (
    id uuid primary key default gen_random_uuid(),
    name text not null,
    is_owner boolean not null default false,
    created_at timestamptz not null
  )`,
  `create table passkeys (
    id text primary key,
    user_id uuid not null references users on delete cascade,
    public_key bytea not null,
    counter double precision not null,
    created_at timestamptz not null
  )`,
  'create index on passkeys (user_id)',
  'create table recovery_codes (hash text primary key, user_id uuid not null references users on delete cascade)',
  'create index on recovery_codes (user_id)',
  `create table sessions (
    hash text primary key,
    user_id uuid not null references users on delete cascade,
    expires_at timestamptz not null
  )`,
  'create index on sessions (user_id)',
  'create table challenges (challenge text primary key, user_id uuid, expires_at timestamptz not null)',
  'create index on challenges (expires_at)',
  `create table classes (
    id uuid primary key default gen_random_uuid(),
    name text not null,
    is_open boolean not null default false,
    created_at timestamptz not null
  )`,
  `create table members (
    class_id uuid not null references classes on delete cascade,
    user_id uuid not null references users on delete cascade,
    role text not null check (role in ('learner', 'instructor')),
    joined_at timestamptz not null,
    primary key (class_id, user_id)
  )`,
  'create index on members (user_id)',
  `create table invitations (
    hash text primary key,
    class_id uuid references classes on delete cascade,
    role text not null check (role in ('learner', 'instructor', 'owner')),
    uses_left integer,
    expires_at timestamptz not null
  )`,
  `create table submissions (
    id uuid primary key,
    class_id uuid not null references classes on delete cascade,
    user_id uuid not null references users on delete cascade,
    lesson text not null,
    files json not null,
    at timestamptz not null,
    key text,
    grade json
  )`,
  'create index on submissions (class_id, user_id, lesson)',
  'create index on submissions (user_id)',
  'create index on submissions (key)',
  `create table policies (
    class_id uuid not null references classes on delete cascade,
    lesson text not null,
    due timestamptz,
    late double precision not null,
    penalty_per_day double precision not null,
    attempts integer,
    primary key (class_id, lesson)
  )`,
  `create table decisions (
    class_id uuid not null references classes on delete cascade,
    user_id uuid not null references users on delete cascade,
    lesson text not null,
    extension timestamptz,
    points double precision,
    late boolean,
    excused boolean not null default false,
    comment text not null default '',
    primary key (class_id, user_id, lesson)
  )`,
]
