export const UPGRADE_FROM_1_1 = [
  `insert into pending_upgrades
    select 'from-1.1' where exists (select from classes) and exists (select from syllabus)`,
  'alter table sessions add signed_in_at timestamptz',
  'create table deletions (id uuid primary key, account uuid not null, is_erasure boolean not null, at timestamptz not null)',
]
