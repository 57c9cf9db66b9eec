export const LTI = [
  'create table lti_keys (is_only boolean primary key default true check (is_only), jwk json not null)',
  `create table lti_platforms (
    id uuid primary key default gen_random_uuid(),
    site text not null,
    issuer text not null,
    client_id text not null,
    deployments text not null,
    auth_url text not null,
    token_url text not null,
    keys_url text not null,
    unique (issuer, client_id)
  )`,
  `create table lti_logins (
    state text primary key,
    proof_hash text not null,
    nonce text not null,
    platform_id uuid not null references lti_platforms on delete cascade,
    response json,
    expires_at timestamptz not null
  )`,
  'create index on lti_logins (expires_at)',
  `create table lti_choices (
    hash text primary key,
    platform_id uuid not null references lti_platforms on delete cascade,
    request json not null,
    expires_at timestamptz not null
  )`,
  `create table lti_identities (
    user_id uuid primary key references users on delete cascade,
    realm text not null,
    subject text not null,
    unique (realm, subject)
  )`,
  `create table lti_courses (
    class_id uuid primary key references classes on delete cascade,
    realm text not null,
    context text not null,
    platform_id uuid references lti_platforms on delete set null,
    roster_url text,
    unique (realm, context)
  )`,
  `create table lti_columns (
    id uuid primary key default gen_random_uuid(),
    class_id uuid not null references classes on delete cascade,
    lesson text not null,
    platform_id uuid not null references lti_platforms on delete cascade,
    url text not null,
    unique (class_id, url)
  )`,
  `create table lti_scores (
    column_id uuid not null references lti_columns on delete cascade,
    user_id uuid not null references users on delete cascade,
    revision integer not null default 1,
    state text not null check (state in ('waiting', 'retrying', 'failed', 'sent')),
    problem text not null default '',
    sent text,
    primary key (column_id, user_id)
  )`,
  'create index on lti_scores (user_id)',
]
