export const PENDING_UPGRADES = [
  'alter table classes drop has_old_totals',
  'create table pending_upgrades (name text primary key)',
  // Every release after 0.1 records its syllabus before anybody can create a class.
  `insert into pending_upgrades
    select 'from-0.1' where exists (select from classes) and not exists (select from syllabus)`,
]
