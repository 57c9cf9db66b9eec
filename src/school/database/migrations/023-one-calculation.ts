export const ONE_CALCULATION = [
  `insert into pending_upgrades
    select 'from-1.1' where exists (select from classes) and exists (select from syllabus)`,
]
