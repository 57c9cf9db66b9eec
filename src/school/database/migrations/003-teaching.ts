export const TEACHING = [
  `create table check_runs (
    class_id uuid not null references classes on delete cascade,
    user_id uuid not null references users on delete cascade,
    lesson text not null,
    at timestamptz not null,
    points double precision not null,
    points_max double precision not null,
    failed json not null,
    failed_runs integer not null,
    code json,
    primary key (class_id, user_id, lesson)
  )`,
  'create index on check_runs (user_id)',
  'create table issuers (url text primary key, jwk json not null, locked text not null, created_at timestamptz not null)',
  'create table badge_statuses (id uuid primary key, status_index integer not null unique, revoked text)',
  `create table badges (
    id uuid primary key references badge_statuses,
    class_id uuid not null references classes on delete cascade,
    user_id uuid not null references users on delete cascade,
    achievement text not null,
    title text not null,
    issued_at timestamptz not null,
    token text,
    path text unique,
    is_replaceable boolean not null default false
  )`,
  'create index on badges (user_id)',
  'create index on badges (class_id)',
]
